package io.quorate.session;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.util.ClassUtils;

/**
 * Spring Security stores the exception of a failed login, whose causes can come from any library. What cannot be stored becomes
 * text, in classes that every release reads.
 */
final class FailedLogins {
    private static final boolean HAS_SECURITY = ClassUtils.isPresent(
            "org.springframework.security.core.AuthenticationException", FailedLogins.class.getClassLoader());

    private FailedLogins() {}

    static boolean isOne(final Object value) {
        return HAS_SECURITY && value instanceof AuthenticationException;
    }

    /** Replaces one cause, and keeps the causes below it. */
    static Exception textOf(final Throwable cause) {
        return withoutTrace(new Exception(cause.toString(), cause.getCause()));
    }

    /** The exception holds the attempt, with the password as it was typed. Returns any other part as it is. */
    static Object withoutPassword(final Object part) {
        return part instanceof Authentication attempt
                ? UsernamePasswordAuthenticationToken.unauthenticated(
                        attempt instanceof UsernamePasswordAuthenticationToken ? attempt.getName() : "", null)
                : part;
    }

    /** Replaces the whole exception. Login pages show its message. */
    static Object summaryOf(final Throwable failure) {
        final Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return Security.failure(failure.getMessage(), withoutTrace(new Exception(cause.toString())));
    }

    /** A trace would show the saving of the session, and differ each time. */
    private static Exception withoutTrace(final Exception text) {
        text.setStackTrace(new StackTraceElement[0]);
        return text;
    }

    /** Apart, so that the outer class links without Spring Security. */
    private static final class Security {
        static Exception failure(final @Nullable String message, final Exception cause) {
            return withoutTrace(new AuthenticationServiceException(message, cause));
        }
    }
}
