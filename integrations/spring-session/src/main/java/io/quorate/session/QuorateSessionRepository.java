package io.quorate.session;

import io.quorate.QuorateClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.util.ClassUtils;

/**
 * Keeps each session in an atomic key. A save merges its changes into the stored session, and does nothing if that has ended.
 *
 * <p><b>Owners.</b> A session belongs to the namespace if that is set, or else to its application, by name or by main class. Every
 * method treats the session of another owner as absent.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client, and so does {@link Session#changeSessionId()}.
 *
 * <p><b>Errors.</b> A failure of the cluster is a {@link io.quorate.error.QuorateException}, never an absent session. An
 * attribute that could not be read again causes an {@link IllegalArgumentException}: when it is set, or at the save if it has
 * changed since. No error shows a value: a {@link io.quorate.error.RedactedException} stands for the cause, and gives the original.
 */
public final class QuorateSessionRepository implements FindByIndexNameSessionRepository<Session> {

    private static final Logger LOG = LoggerFactory.getLogger(QuorateSessionRepository.class);

    private final SessionKeys keys;
    private final AttributeCodec codec;
    private final Duration timeout;

    /**
     * Creates a repository, which finds classes by the context class loader of this thread. It knows no application, so its sessions
     * belong to the namespace, and it shares them with the applications that set it.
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
                new AttributeCodec(properties.allowedClasses(), ClassUtils.getDefaultClassLoader()),
                Application.UNKNOWN);
    }

    /**
     * Creates a repository that also allows the application's own classes, and uses its serializer if it has one. The application's
     * environment, or else its main class, names the owner of its sessions.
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
        this(
                client,
                properties,
                timeout,
                AttributeCodec.of(properties.allowedClasses(), beans),
                Application.of(properties, beans));
    }

    private QuorateSessionRepository(
            final QuorateClient client,
            final QuorateSessionProperties properties,
            final Duration timeout,
            final AttributeCodec codec,
            final Application application) {
        this.keys = new SessionKeys(client.atomic(), properties.namespace(), application, codec);
        this.codec = codec;
        this.timeout = timeout;
    }

    @Override
    public Session createSession() {
        final Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        return new QuorateSession(
                keys, codec, null, new StoredSession(now, now, timeout, "", Owner.NAMESPACE, Map.of()));
    }

    @Override
    public void save(final Session session) {
        ((QuorateSession) session).save();
    }

    @Override
    public @Nullable Session findById(final String id) {
        try {
            return keys.read(id)
                    .map(stored -> new QuorateSession(
                            keys, codec, id, SessionIds.isHandle(id) ? readablePartOf(stored) : stored))
                    .orElse(null);
        } catch (final IllegalArgumentException e) {
            // An error would lock the user out, and a session without one of its attributes may lack a restriction.
            LOG.warn("the session {} counts as absent: {}", keys.keyOf(id), e.getMessage());
            return null;
        }
    }

    /**
     * Finds the sessions of a user. The cluster knows no IDs, so all but the session of the current request have a handle in place of
     * theirs. It works for {@link #findById} and {@link #deleteById} on any instance, and never as a cookie.
     *
     * @param indexName {@link #PRINCIPAL_NAME_INDEX_NAME}; any other index is empty
     * @param user the user's name
     * @return the sessions by their {@link Session#getId()}
     */
    @Override
    public Map<String, Session> findByIndexNameAndIndexValue(final String indexName, final String user) {
        final Map<String, Session> found = new LinkedHashMap<>();
        if (PRINCIPAL_NAME_INDEX_NAME.equals(indexName) && user != null) {
            final Optional<String> current = CurrentRequest.sessionId();
            keys.readAllOf(user).forEach((hash, stored) -> {
                final String id = current.filter(own -> SessionIds.hashOf(own).equals(hash))
                        .orElse(SessionIds.handleOf(hash));
                found.put(id, new QuorateSession(keys, codec, id, readablePartOf(stored)));
            });
        }
        return found;
    }

    /** Another instance may have the missing classes, and serve the session. So it must be possible to end it here. */
    private StoredSession readablePartOf(final StoredSession stored) {
        final Map<String, byte[]> unreadable = new HashMap<>();
        stored.attributes().forEach((name, bytes) -> {
            try {
                codec.decode(name, bytes);
            } catch (final IllegalArgumentException e) {
                unreadable.put(name, StoredSession.REMOVED);
            }
        });
        return stored.with(stored.accessed(), null, unreadable);
    }

    @Override
    public void deleteById(final String id) {
        keys.delete(id);
    }
}
