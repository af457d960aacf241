package io.quorate.session;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The atomic keys of sessions. Only {@link #create} writes to an absent key, so nothing revives a session. */
final class SessionKeys {

    private static final int MAX_TRIES = 3;

    private final AtomicKeys keys;
    private final String namespace;

    SessionKeys(final AtomicKeys keys, final String namespace) {
        this.keys = keys;
        this.namespace = namespace;
    }

    Optional<StoredSession> read(final String id) {
        return sessionIn(keys.get(keyOf(id))).filter(StoredSession::isAlive);
    }

    void create(final String id, final StoredSession session) {
        settled(keyOf(id), key -> keys.withTtl(session.ttl()).put(key, session.encode()));
    }

    /** Returns false if the ID is dead. */
    boolean change(final String id, final Duration ttl, final UnaryOperator<StoredSession> change) {
        Duration written = ttl;
        Optional<StoredSession> now = update(keyOf(id), keys.withTtl(ttl), change);
        // Another request may have changed the timeout or the ID.
        for (int i = 0; i < MAX_TRIES && now.isPresent() && !now.get().ttl().equals(written); i++) {
            written = now.get().ttl();
            now = update(keyOf(id), keys.withTtl(written), same -> same);
        }
        return now.filter(StoredSession::isAlive).isPresent();
    }

    /** Returns false if the old ID is dead already. */
    boolean move(final String oldId, final String newId, final StoredSession known) {
        // The copy comes first, so that a logout that is forwarded to it finds it.
        create(newId, known);
        final String newKey = keyOf(newId);
        final Optional<StoredSession> last = update(
                        keyOf(oldId), keys.withTtl(StoredSession.FORWARDING), old -> old.withMovedTo(newKey))
                .filter(old -> old.movedTo().equals(newKey))
                .map(old -> old.withMovedTo(""));
        if (last.isEmpty()) {
            delete(newId);
        } else if (!Arrays.equals(last.get().encode(), known.encode())) {
            change(newId, last.get().ttl(), copy -> last.get());
        }
        return last.isPresent();
    }

    void delete(final String id) {
        final Set<String> visited = new HashSet<>();
        String key = keyOf(id);
        while (key.startsWith(namespace + "/") && visited.add(key)) {
            key = update(key, keys, alive -> null).map(StoredSession::movedTo).orElse("");
        }
    }

    /** Changes the session if its ID is alive. Returns what the key holds then. */
    private Optional<StoredSession> update(
            final String key, final AtomicKeys view, final Function<StoredSession, @Nullable StoredSession> change) {
        final UnaryOperator<byte @Nullable []> onBytes = bytes -> {
            final StoredSession before = bytes == null ? null : StoredSession.decode(bytes);
            final StoredSession after = before != null && before.isAlive() ? change.apply(before) : before;
            return after == null ? null : after.encode();
        };
        return sessionIn(settled(key, name -> view.update(name, onBytes)));
    }

    /** Applies a write once: a second time, it could undo that of another request. */
    private AtomicValue settled(final String key, final Function<byte[], AtomicResult> write) {
        for (int tries = 1; ; tries++) {
            try {
                return write.apply(key.getBytes(StandardCharsets.UTF_8)).value();
            } catch (final InDoubtException doubt) {
                final AtomicFate fate = fateOf(doubt);
                if (fate == AtomicFate.APPLIED) {
                    return keys.get(key);
                }
                if (fate == AtomicFate.UNKNOWN || tries == MAX_TRIES) {
                    throw doubt;
                }
            }
        }
    }

    private AtomicFate fateOf(final InDoubtException doubt) {
        try {
            return keys.fateOf(doubt);
        } catch (final QuorateException e) {
            // Its outcome would say that nothing was applied.
            return AtomicFate.UNKNOWN;
        }
    }

    private static Optional<StoredSession> sessionIn(final AtomicValue value) {
        return Optional.ofNullable(value.bytes()).map(StoredSession::decode);
    }

    /** An ID is a secret, and keys appear in errors. The hash also makes a valid key of any cookie. */
    String keyOf(final String id) {
        try {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(id.getBytes(StandardCharsets.UTF_8));
            return namespace + "/" + HexFormat.of().formatHex(hash);
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
