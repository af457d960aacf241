package io.quorate.session;

import io.quorate.error.QuorateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.session.Session;
import org.springframework.session.UuidSessionIdGenerator;

/** One request's copy of a session. It saves only what that request has changed. */
final class QuorateSession implements Session {

    private static final Logger LOG = LoggerFactory.getLogger(QuorateSession.class);

    private final SessionKeys keys;
    private final Attributes attributes;

    /** An asynchronous request can save on two threads. A monitor would pin a virtual one. */
    private final ReentrantLock writing = new ReentrantLock();

    /** What this copy has read, with what it has written since. */
    private volatile StoredSession known;

    private volatile String id;
    private volatile Instant accessed;
    private volatile Duration timeout;
    private boolean isNew;

    /** Without an ID, the session is new. */
    QuorateSession(
            final SessionKeys keys, final AttributeCodec codec, final @Nullable String id, final StoredSession known) {
        this.keys = keys;
        this.attributes = new Attributes(codec, known.attributes());
        this.isNew = id == null;
        this.id = id == null ? UuidSessionIdGenerator.getInstance().generate() : id;
        this.known = known;
        this.accessed = known.accessed();
        this.timeout = known.timeout();
    }

    void save() {
        writing.lock();
        try {
            // Both are ways to end a session. A request that has merely outlasted the timeout must not end it.
            if (timeout.isZero() || (isBackdated() && isExpired())) {
                keys.delete(id);
            } else {
                write(
                        accessed,
                        timeout.equals(known.timeout()) ? null : timeout,
                        attributes.changesSince(known.attributes()));
            }
        } finally {
            writing.unlock();
        }
    }

    private void write(final Instant access, final @Nullable Duration newTimeout, final AttributeChanges changes) {
        final boolean isRenewal =
                !isNew && newTimeout == null && changes.values().isEmpty();
        if (isRenewal && Duration.between(known.accessed(), access).abs().compareTo(known.renewalGap()) < 0) {
            return;
        }
        final StoredSession next = known.with(access, newTimeout, changes.values());
        try {
            if (isNew) {
                keys.create(id, next);
                attributes.onSaved(changes, next);
            } else {
                final Optional<StoredSession> saved =
                        keys.change(id, next, stored -> stored.with(access, newTimeout, changes.applicableTo(stored)));
                if (saved.isPresent()) {
                    attributes.onSaved(changes, saved.get());
                } else if (!isRenewal) {
                    LOG.warn(
                            "a change is dropped (attributes: {}): its session has ended or changed its ID during the request",
                            changes.values().keySet());
                }
            }
        } catch (final QuorateException e) {
            if (!isRenewal) {
                throw e;
            }
            LOG.warn("a session was not renewed, so its next request tries again: {}", e.getMessage());
        }
        known = next;
        isNew = false;
    }

    /** A dead session keeps its ID, so that its response cannot replace the cookie of a concurrent login. */
    @Override
    public String changeSessionId() {
        final String newId = UuidSessionIdGenerator.getInstance().generate();
        writing.lock();
        try {
            if (isNew || keys.move(id, newId, known)) {
                id = newId;
            }
            return id;
        } finally {
            writing.unlock();
        }
    }

    @Override
    public String getId() {
        return id;
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Spring's signature
    public <T> @Nullable T getAttribute(final String name) {
        return (T) attributes.get(name);
    }

    @Override
    public Set<String> getAttributeNames() {
        return attributes.names();
    }

    @Override
    public void setAttribute(final String name, final @Nullable Object value) {
        attributes.set(name, value);
    }

    @Override
    public void removeAttribute(final String name) {
        setAttribute(name, null);
    }

    @Override
    public Instant getCreationTime() {
        return known.created();
    }

    @Override
    public Instant getLastAccessedTime() {
        return accessed;
    }

    @Override
    public void setLastAccessedTime(final Instant time) {
        // Every filter of Spring Session calls this before it lets a request have the session.
        if (SessionIds.isHandle(id)) {
            throw new IllegalStateException(
                    "a session that was found by its user or its handle takes no time of access: to end it, call deleteById");
        }
        accessed = time;
    }

    @Override
    public Duration getMaxInactiveInterval() {
        return timeout;
    }

    @Override
    public void setMaxInactiveInterval(final Duration interval) {
        timeout = interval;
    }

    @Override
    public boolean isExpired() {
        final StoredSession current = known.with(accessed, timeout, Map.of());
        final Duration idle = isBackdated() ? current.finiteTimeout() : current.ttl();
        return timeout.isZero() || Instant.now().isAfter(accessed.plus(idle));
    }

    /** A smaller step back may only mean that the last writer's clock is ahead of this one. */
    private boolean isBackdated() {
        return accessed.plus(known.with(accessed, timeout, Map.of()).renewalGap())
                .isBefore(known.accessed());
    }
}
