package io.quorate.session;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.session.Session;

/** Shows or ends a session by its ID, and lists those of a user, with the same answers as Boot's own endpoint. */
@Endpoint(id = "sessions")
final class SessionsEndpoint {
    private final QuorateSessionRepository sessions;

    record Summary(
            String id,
            Set<String> attributeNames,
            Instant creationTime,
            Instant lastAccessedTime,
            long maxInactiveInterval,
            boolean expired)
            implements OperationResponseBody {}

    record Summaries(List<Summary> sessions) implements OperationResponseBody {}

    SessionsEndpoint(final QuorateSessionRepository sessions) {
        this.sessions = sessions;
    }

    @ReadOperation
    @Nullable
    Summary show(@Selector final String sessionId) {
        final Session found = sessions.findById(sessionId);
        return found == null ? null : summaryOf(found);
    }

    @ReadOperation
    Summaries list(final String username) {
        return new Summaries(sessions.findByPrincipalName(username).values().stream()
                .map(SessionsEndpoint::summaryOf)
                .toList());
    }

    private static Summary summaryOf(final Session found) {
        return new Summary(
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
