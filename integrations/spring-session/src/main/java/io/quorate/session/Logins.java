package io.quorate.session;

import io.quorate.error.QuorateException;
import io.quorate.serializer.internal.SerializerErrors;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSession;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;
import org.springframework.util.ConcurrentLruCache;

/** Knows whose a session is, and keeps the {@link UserIndex} in step with it. */
final class Logins {
    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);
    private static final String CONTEXT = "SPRING_SECURITY_CONTEXT";
    private static final Pattern IDENTITY = Pattern.compile("@[0-9a-f]{5,8}\\b");
    private static final List<String> ATTRIBUTES =
            List.of(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, CONTEXT);
    private static final String NAMELESS = "a session cannot be found by its user, whose name cannot be read: {}";
    private static final int REMEMBERED = 10_000;

    private record Login(String user, String session) {}

    private final UserIndex index;
    private final AttributeCodec codec;
    private final PrincipalNameIndexResolver<Session> resolver = new PrincipalNameIndexResolver<>();

    /** The end that each login's entry is known to cover. It spares most saves a look at the index. */
    private final ConcurrentLruCache<Login, AtomicReference<Instant>> covered =
            new ConcurrentLruCache<>(REMEMBERED, login -> new AtomicReference<>(Instant.MIN));

    Logins(final UserIndex index, final AttributeCodec codec) {
        this.index = index;
        this.codec = codec;
    }

    static boolean areSame(final StoredSession one, final StoredSession other) {
        return ATTRIBUTES.stream()
                .allMatch(name -> Arrays.equals(
                        one.attributes().get(name), other.attributes().get(name)));
    }

    /** Whether a change names a user anew. One that only removes the user is a logout. */
    static boolean isLogin(final StoredSession before, final StoredSession after) {
        return ATTRIBUTES.stream()
                .filter(after.attributes()::containsKey)
                .anyMatch(name -> !Arrays.equals(
                        before.attributes().get(name), after.attributes().get(name)));
    }

    /** The names of its user. Empty if nobody is logged in, or this instance cannot tell who. */
    Set<String> namesOf(final StoredSession session) {
        final Set<String> names = readNames(session);
        // A principal without a name goes by its toString(), which may differ with each copy.
        if (names.stream().anyMatch(name -> IDENTITY.matcher(name).find())) {
            names.retainAll(readNames(session));
        }
        return names;
    }

    private Set<String> readNames(final StoredSession session) {
        final Session login = new MapSession("");
        final Set<String> names = new HashSet<>();
        try {
            for (final String name : ATTRIBUTES) {
                final byte[] bytes = session.attributes().get(name);
                login.setAttribute(name, bytes == null ? null : codec.decode(name, bytes));
            }
        } catch (final IllegalArgumentException e) {
            LOG.warn(NAMELESS, e.getMessage());
            return names;
        }
        try {
            Optional.ofNullable(resolver.resolveIndexValueFor(login)).ifPresent(names::add);
            if (login.getAttribute(CONTEXT) != null) {
                Security.nameInRegistry(login.getAttribute(CONTEXT)).ifPresent(names::add);
            }
        } catch (final RuntimeException | LinkageError e) {
            // It comes from the application's principal, and may quote that.
            LOG.warn(NAMELESS, SerializerErrors.describe(e));
        }
        return names;
    }

    /** Apart, so that the outer class links without Spring Security. */
    private static final class Security {
        /** A SessionRegistry asks by the principal alone, to which a custom token may give another name. */
        static Optional<String> nameInRegistry(final Object context) {
            return Optional.ofNullable(((SecurityContext) context).getAuthentication())
                    .map(login -> UsernamePasswordAuthenticationToken.unauthenticated(login.getPrincipal(), null)
                            .getName());
        }
    }

    void list(final String hash, final StoredSession session, final Instant end) {
        for (final String user : namesOf(session)) {
            final AtomicReference<Instant> known = covered.get(new Login(user, hash));
            if (end.isAfter(known.get())) {
                known.set(index.add(user, hash, end, session.ttl()));
            }
        }
    }

    void onEnded(final String hash, final StoredSession session) {
        try {
            for (final String user : namesOf(session)) {
                covered.remove(new Login(user, hash));
                index.remove(user, hash);
            }
        } catch (final QuorateException e) {
            LOG.debug("the index keeps the entry of an ended session until it expires", e);
        }
    }

    Set<String> candidatesOf(final String user) {
        return index.sessionsOf(user);
    }
}
