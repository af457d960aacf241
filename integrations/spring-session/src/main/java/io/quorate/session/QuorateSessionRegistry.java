package io.quorate.session;

import jakarta.servlet.http.HttpSession;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.session.SessionInformation;
import org.springframework.session.Session;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.util.ClassUtils;

/**
 * A registry that also serves Spring Authorization Server, on any instance.
 *
 * <p>That server hashes what a registry calls a session's ID into the claim {@code sid} of an ID token. At a logout, it compares the
 * claim with the hash of the browser's ID. But a request for a token has no cookie, so there the session goes by its handle.
 *
 * <p>The server calls the same methods as {@code maximumSessions} and applications do, which need other answers. Only the stack tells
 * them apart.
 */
final class QuorateSessionRegistry extends SpringSessionBackedSessionRegistry<Session> {
    private static final String LOGOUT_ENDPOINT =
            "org.springframework.security.oauth2.server.authorization.oidc.authentication.OidcLogoutAuthenticationProvider";

    // Without their packages, since Spring Security 7 has moved classes.
    private static final String AUTHORIZATION_ENDPOINT = ".OAuth2AuthorizationServerConfigurer";
    private static final String TOKEN_ENDPOINT = ".OAuth2AuthorizationCodeAuthenticationProvider";

    /** Enough for a few wrappers of the registry. */
    private static final int FRAMES = 16;

    private final boolean hasServer = ClassUtils.isPresent(LOGOUT_ENDPOINT, null);
    private final QuorateSessionRepository sessions;

    QuorateSessionRegistry(final QuorateSessionRepository sessions) {
        super(sessions);
        this.sessions = sessions;
    }

    @Override
    public @Nullable SessionInformation getSessionInformation(final String id) {
        if (isCalledBy(AUTHORIZATION_ENDPOINT)) {
            CurrentRequest.Web.request().ifPresent(request -> Authorized.noteIn(request.getSession()));
        }
        return super.getSessionInformation(id);
    }

    @Override
    public List<SessionInformation> getAllSessions(final Object principal, final boolean includesExpired) {
        final List<SessionInformation> all = super.getAllSessions(principal, includesExpired);
        if (isCalledBy(TOKEN_ENDPOINT)) {
            return lastAuthorized(principal, all).map(List::of).orElse(all);
        }
        if (isCalledBy(LOGOUT_ENDPOINT)) {
            // The server checks the claim only if it finds the browser's ID here. So it still refuses the token of
            // another session, and accepts one that was made from the ID itself.
            return all.stream().filter(session -> !acceptsHint(session)).toList();
        }
        return all;
    }

    /** The server would take the session with the latest access, but that time is saved only once a minute. */
    private Optional<SessionInformation> lastAuthorized(final Object principal, final List<SessionInformation> alive) {
        final List<String> ids =
                alive.stream().map(SessionInformation::getSessionId).toList();
        return sessions.findByPrincipalName(name(principal)).values().stream()
                .filter(session -> ids.contains(session.getId()))
                .flatMap(session -> Authorized.parse(session.getId(), session.getAttribute(Authorized.NAME)).stream())
                .max(Comparator.comparing(Authorized::last))
                // With Boot 3, this time becomes the claim auth_time, so it must not advance without a login.
                .map(found -> new SessionInformation(principal, found.id(), Date.from(found.first())));
    }

    /** The server has checked that it has issued the token to this user. That must do if its claims cannot be read here. */
    private static boolean acceptsHint(final SessionInformation session) {
        final String handle = SessionIds.handleOf(SessionIds.hashOf(session.getSessionId()));
        return CurrentRequest.Web.request()
                .map(request -> request.getParameter("id_token_hint"))
                .flatMap(IdTokenClaims::of)
                .map(claims -> claims.hasSidOf(handle))
                .orElse(true);
    }

    private boolean isCalledBy(final String endOfClassName) {
        return hasServer
                && StackWalker.getInstance().walk(frames -> frames.limit(FRAMES)
                        .anyMatch(frame -> frame.getClassName().endsWith(endOfClassName)));
    }

    /** When a login has authorized OpenID clients. Its session has that as a text, which any serializer takes. */
    private record Authorized(String id, Instant first, Instant last) {
        static final String NAME = "io.quorate.session.OPENID_AUTHORIZED";

        static void noteIn(final HttpSession session) {
            final Instant now = Instant.now();
            final Instant first = parse(session.getId(), session.getAttribute(NAME))
                    .map(Authorized::first)
                    .orElse(now);
            session.setAttribute(NAME, SessionIds.hashOf(session.getId()) + " " + first + " " + now);
        }

        /** A new login keeps the attributes but changes the ID, so the note of another ID does not count. */
        static Optional<Authorized> parse(final String id, final @Nullable Object note) {
            final String[] words = String.valueOf(note).split(" ", -1);
            return words[0].equals(SessionIds.hashOf(id))
                    ? Optional.of(new Authorized(id, Instant.parse(words[1]), Instant.parse(words[2])))
                    : Optional.empty();
        }
    }
}
