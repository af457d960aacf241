package io.quorate.serving.internal.access;

import io.quorate.internal.files.Excerpt;
import java.util.Locale;

/** What a principal may do. Each role includes those before it. */
public enum Role {
    /** Nothing: the principal is unknown, or its rights were withdrawn. */
    NONE,
    /** Get keys. */
    READ,
    /** Put and delete keys. */
    WRITE,
    /** Scan all keys, purge versions, start repairs, and restore backups. */
    ADMIN;

    static Role parse(final String name) {
        for (final Role role : values()) {
            if (role != NONE && role.label().equals(name)) {
                return role;
            }
        }
        throw new IllegalArgumentException("role \"" + Excerpt.of(name) + "\" is none of read, write, admin");
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
