package io.quorate.session;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** Shows or ends a session by its ID, with the same answers as Boot's own endpoint. */
@Endpoint(id = "sessions")
final class SessionsEndpoint {
    private final SessionRepository<Session> sessions;

    record Summary(
            String id,
            Set<String> attributeNames,
            Instant creationTime,
            Instant lastAccessedTime,
            long maxInactiveInterval,
            boolean expired)
            implements OperationResponseBody {}

    SessionsEndpoint(final SessionRepository<Session> sessions) {
        this.sessions = sessions;
    }

    @ReadOperation
    @Nullable
    Summary show(@Selector final String sessionId) {
        final Session found = sessions.findById(sessionId);
        return found == null
                ? null
                : new Summary(
                        found.getId(),
                        found.getAttributeNames(),
                        found.getCreationTime(),
                        found.getLastAccessedTime(),
                        found.getMaxInactiveInterval().toSeconds(),
                        found.isExpired());
    }

    @DeleteOperation
    void end(@Selector final String sessionId) {
        sessions.deleteById(sessionId);
    }
}
