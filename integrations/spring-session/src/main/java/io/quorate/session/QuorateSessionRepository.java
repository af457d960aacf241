package io.quorate.session;

import io.quorate.QuorateClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.util.ClassUtils;

/**
 * Keeps each session in an atomic key. A save merges its changes into the stored session, and does nothing if that has ended.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client, and so does {@link Session#changeSessionId()}.
 *
 * <p><b>Errors.</b> A failure of the cluster is a {@link io.quorate.error.QuorateException}, never an absent session. An
 * attribute that could not be read again causes an {@link IllegalArgumentException}: when it is set, or at the save if it has
 * changed since.
 */
public final class QuorateSessionRepository implements SessionRepository<Session> {

    private static final Logger LOG = LoggerFactory.getLogger(QuorateSessionRepository.class);

    private final SessionKeys keys;
    private final AttributeCodec codec;
    private final Duration timeout;

    /**
     * Creates a repository, which finds classes by the context class loader of this thread.
     *
     * @param client must allow binary values, as one from a URL does; the caller closes it
     * @param properties the namespace and the allowed classes
     * @param timeout how long a new session may be idle; negative for no limit
     */
    public QuorateSessionRepository(
            final QuorateClient client, final QuorateSessionProperties properties, final Duration timeout) {
        this(
                client,
                properties,
                timeout,
                new AttributeCodec(properties.allowedClasses(), ClassUtils.getDefaultClassLoader()));
    }

    /**
     * Creates a repository that also allows the application's own classes, and uses its serializer if it has one.
     *
     * @param client must allow binary values, as one from a URL does; the caller closes it
     * @param properties the namespace and further allowed classes
     * @param timeout how long a new session may be idle; negative for no limit
     * @param beans the application's beans
     */
    public QuorateSessionRepository(
            final QuorateClient client,
            final QuorateSessionProperties properties,
            final Duration timeout,
            final ConfigurableListableBeanFactory beans) {
        this(client, properties, timeout, AttributeCodec.of(properties.allowedClasses(), beans));
    }

    private QuorateSessionRepository(
            final QuorateClient client,
            final QuorateSessionProperties properties,
            final Duration timeout,
            final AttributeCodec codec) {
        this.keys = new SessionKeys(client.atomic(), properties.namespace());
        this.codec = codec;
        this.timeout = timeout;
    }

    @Override
    public Session createSession() {
        final Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        return new QuorateSession(keys, codec, null, new StoredSession(now, now, timeout, "", Map.of()));
    }

    @Override
    public void save(final Session session) {
        ((QuorateSession) session).save();
    }

    @Override
    public @Nullable Session findById(final String id) {
        try {
            return keys.read(id)
                    .map(stored -> new QuorateSession(keys, codec, id, stored))
                    .orElse(null);
        } catch (final IllegalArgumentException e) {
            // An error would lock the user out, and a session without one of its attributes may lack a restriction.
            LOG.warn("the session {} counts as absent: {}", keys.keyOf(id), e.getMessage());
            return null;
        }
    }

    @Override
    public void deleteById(final String id) {
        keys.delete(id);
    }
}
