package io.quorate.cli.internal.data;

import io.quorate.engine.internal.atomic.LeaseGuard;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.ring.internal.CellNames;
import io.quorate.transactions.internal.Limits;
import io.quorate.validation.KeyValuePolicy;
import java.time.Instant;

/** What a cluster would refuse, known before any write. */
record ItemRules(KeyValuePolicy policy) {
    private static final Instant TOO_LATE = Instant.parse("3000-01-01T00:00:00Z");

    /** Checks an item whose name is valid. */
    void checkValue(final Item item) throws Obstacle {
        final byte[] value = item.value();
        final String problem = policy.validateValue(value, 0, value.length);
        if (problem != null) {
            throw new Obstacle(
                    value.length > policy.maxValueBytes() ? Obstacle.Kind.SIZE : Obstacle.Kind.BINARY, problem);
        }
        if (item.kind() == Item.Kind.TRANSACTIONAL) {
            final Limits limits = new Limits(policy);
            try {
                limits.checkValue(limits.keyOf(item.key()), value);
            } catch (final ValidationException e) {
                throw new Obstacle(Obstacle.Kind.SIZE, String.valueOf(e.getMessage()));
            }
        }
        final QuorateException lease = item.kind() == Item.Kind.ATOMIC ? LeaseGuard.refusalOf(item.key(), value) : null;
        if (lease != null) {
            throw new Obstacle(Obstacle.Kind.RESERVED, String.valueOf(lease.getMessage()));
        }
        final Instant expires = item.expires();
        if (expires != null && !expires.isBefore(TOO_LATE)) {
            throw new Obstacle(
                    Obstacle.Kind.EXPIRY,
                    "expires is " + expires + ", and must be before " + TOO_LATE
                            + ": leave it out for a key that stays");
        }
    }

    void checkName(final byte[] key, final Item.Kind kind) throws Obstacle {
        final String problem = policy.validateKey(key, 0, key.length);
        if (problem != null) {
            throw new Obstacle(Obstacle.Kind.NAME, problem);
        }
        if (kind != Item.Kind.TRANSACTIONAL
                && (AtomicNames.isReserved(key, 0, key.length)
                        || (kind == Item.Kind.ATOMIC && CellNames.isCell(key)))) {
            throw new Obstacle(
                    Obstacle.Kind.NAME,
                    "the name ends in bytes that Quorate reserves for its own records: use another");
        }
    }
}
