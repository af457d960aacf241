package io.quorate.session;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The atomic keys of sessions. Only {@link #create} writes to an absent key, so nothing revives a session.
 *
 * <p>The session of another owner counts as absent, and is never written. A session gets this application's owner with each new ID and each login.
 */
final class SessionKeys {

    private static final Logger LOG = LoggerFactory.getLogger(SessionKeys.class);
    private static final int MAX_TRIES = 3;

    /** Sessions that are read within one timeout. */
    private static final int BATCH = 256;

    private final AtomicKeys keys;
    private final String namespace;
    private final Application application;
    private final Logins logins;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    SessionKeys(
            final AtomicKeys keys, final String namespace, final Application application, final AttributeCodec codec) {
        this.keys = keys;
        this.namespace = namespace;
        this.application = application;
        this.logins = new Logins(new UserIndex(keys, namespace), codec);
    }

    Optional<StoredSession> read(final String id) {
        final AtomicValue value = keys.get(keyOf(id));
        final Optional<StoredSession> session = sessionIn(value);
        if (session.isEmpty() && value.found() && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "a session of another application than '{}' counts as absent: to share logins, set {} in both;"
                            + " otherwise give each its own server.servlet.session.cookie.name",
                    application.name().isEmpty() ? application.mainClass() : application.name(),
                    Application.NAMESPACE);
        }
        return session.filter(StoredSession::isAlive);
    }

    /** By the hash of the ID. */
    Map<String, StoredSession> readAllOf(final String user) {
        final Map<String, StoredSession> found = new LinkedHashMap<>();
        final Set<String> unread = new LinkedHashSet<>();
        final Set<String> followed = new HashSet<>();
        logins.candidatesOf(user).forEach(hash -> unread.add(keyOf(SessionIds.handleOf(hash))));
        while (!unread.isEmpty()) {
            final List<String> batch = unread.stream().limit(BATCH).toList();
            batch.forEach(unread::remove);
            keys.getAll(batch)
                    .forEach((key, result) -> sessionIn(result.orElseThrow()).ifPresent(session -> {
                        if (session.isAlive() && logins.namesOf(session).contains(user)) {
                            found.put(hashIn(key), session);
                        } else if (isOurs(session.movedTo()) && followed.add(session.movedTo())) {
                            // Even if the new ID was absent: it may have been read before it was written.
                            unread.add(session.movedTo());
                        }
                    }));
            unread.removeIf(key -> found.containsKey(hashIn(key)));
        }
        return found;
    }

    void create(final String id, final StoredSession session) {
        logins.list(SessionIds.hashOf(id), session, Instant.now().plus(session.ttl()));
        write(keyOf(id), key -> keys.withTtl(session.ttl())
                .put(key, application.claim(session).encode()));
    }

    /** The real expiry is by the cluster's clocks, and from the time of the write. */
    private void listAfterWrite(final String key, final AtomicValue value) {
        sessionIn(value)
                .filter(StoredSession::isAlive)
                .ifPresent(session -> logins.list(hashIn(key), session, Objects.requireNonNull(value.expiresAt())));
    }

    /** Returns what is stored then, or nothing if the ID is dead. {@code expected} is that if no other request has written. */
    Optional<StoredSession> change(
            final String id, final StoredSession expected, final UnaryOperator<StoredSession> change) {
        Duration written = expected.ttl();
        Optional<StoredSession> now = listAndUpdate(id, expected, change);
        // Another request may have changed the timeout or the ID.
        for (int i = 0; i < MAX_TRIES && now.isPresent() && !now.get().ttl().equals(written); i++) {
            written = now.get().ttl();
            now = listAndUpdate(id, now.get(), same -> same);
        }
        return now.filter(StoredSession::isAlive);
    }

    /** Another request may have stored a login that this one does not know. That too must be listed before its life is extended. */
    private Optional<StoredSession> listAndUpdate(
            final String id, final StoredSession expected, final UnaryOperator<StoredSession> change) {
        final AtomicReference<StoredSession> merged = new AtomicReference<>(expected);
        for (int tries = 1; ; tries++) {
            final StoredSession listed = Objects.requireNonNull(merged.get());
            final boolean mayRepeat = tries < MAX_TRIES;
            logins.list(SessionIds.hashOf(id), listed, Instant.now().plus(expected.ttl()));
            try {
                return update(keyOf(id), keys.withTtl(expected.ttl()), stored -> {
                    final StoredSession next = change.apply(stored);
                    if (mayRepeat && !Logins.areSame(next, listed)) {
                        merged.set(next);
                        throw new ConcurrentModificationException();
                    }
                    return Logins.isLogin(stored, next) ? application.claim(next) : next;
                });
            } catch (final ConcurrentModificationException e) {
                // Nothing was written.
            }
        }
    }

    /** Returns false if the old ID is dead already. */
    boolean move(final String oldId, final String newId, final StoredSession known) {
        // The copy comes first, so that a logout that is forwarded to it finds it.
        create(newId, known);
        final String newKey = keyOf(newId);
        final Optional<StoredSession> last = update(
                        keyOf(oldId), keys.withTtl(StoredSession.FORWARDING), old -> old.withMovedTo(newKey))
                .filter(old -> old.movedTo().equals(newKey))
                .map(old -> application.claim(old.withMovedTo("")));
        if (last.isEmpty()) {
            delete(newId);
        } else if (!Arrays.equals(last.get().encode(), application.claim(known).encode())) {
            change(newId, last.get(), copy -> last.get());
        }
        return last.isPresent();
    }

    void delete(final String id) {
        final Set<String> visited = new HashSet<>();
        String key = keyOf(id);
        while (isOurs(key) && visited.add(key)) {
            key = update(key, keys, alive -> null).map(StoredSession::movedTo).orElse("");
        }
    }

    /** Changes the session if its ID is alive. Returns what the key holds then for this application. */
    private Optional<StoredSession> update(
            final String key, final AtomicKeys view, final Function<StoredSession, @Nullable StoredSession> change) {
        final AtomicReference<@Nullable StoredSession> replaced = new AtomicReference<>();
        final UnaryOperator<byte @Nullable []> onBytes = bytes -> {
            final StoredSession before = bytes == null ? null : StoredSession.decode(bytes);
            if (before != null && !application.accepts(before)) {
                // To write the same bytes again would change the expiry.
                throw new OtherOwnerException();
            }
            final StoredSession after = before != null && before.isAlive() ? change.apply(before) : before;
            replaced.set(before);
            return after == null ? null : after.encode();
        };
        final AtomicValue now;
        try {
            now = write(key, name -> view.update(name, onBytes));
        } catch (final OtherOwnerException e) {
            return Optional.empty();
        }
        final StoredSession last = replaced.get();
        // The entry of an ID that has changed stays, and leads a reader of the index to the new one.
        if (last != null && last.isAlive() && !now.found()) {
            logins.onEnded(hashIn(key), last);
        }
        return sessionIn(now);
    }

    /** Ends an update without a write. */
    private static final class OtherOwnerException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private AtomicValue write(final String key, final Function<byte[], AtomicResult> write) {
        final AtomicValue value = settled(key, write);
        listAfterWrite(key, value);
        return value;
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

    private Optional<StoredSession> sessionIn(final AtomicValue value) {
        return Optional.ofNullable(value.bytes()).map(StoredSession::decode).filter(application::accepts);
    }

    private boolean isOurs(final String key) {
        return key.startsWith(namespace + "/");
    }

    private String hashIn(final String key) {
        return key.substring(namespace.length() + 1);
    }

    /** Keys appear in errors, so they have no ID. The hash also makes a valid key of any cookie. */
    String keyOf(final String id) {
        return namespace + "/" + SessionIds.hashOf(id);
    }
}
