package io.quorate.session;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** What Spring's web support knows of the request on this thread. A repository also works without it. */
final class CurrentRequest {
    private static final String SCOPE = "org.springframework.web.context.request.ServletRequestAttributes";
    private static final String MODEL = "org.springframework.web.method.annotation.SessionAttributesHandler";
    private static final boolean HAS_WEB = Stream.of(SCOPE, "jakarta.servlet.http.HttpSession")
            .allMatch(name -> ClassUtils.isPresent(name, CurrentRequest.class.getClassLoader()));
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** Enough for a few wrappers of the session. */
    private static final int FRAMES = 16;

    /** Spring's own holder may be empty in filters, and at the end of a request. */
    private static final ThreadLocal<@Nullable Object> FILTERED = new ThreadLocal<>();

    private CurrentRequest() {}

    /** Takes a servlet request, or null. Returns the one before. */
    static @Nullable Object swap(final @Nullable Object request) {
        final Object before = FILTERED.get();
        FILTERED.set(request);
        return before;
    }

    static Optional<String> sessionId() {
        return HAS_WEB ? Web.sessionId() : Optional.empty();
    }

    /**
     * Whether the caller of {@code setAttribute} is Spring, in a request that only reads. Spring sets every session bean and
     * {@code SessionAttribute} again that a request has looked at. Only the stack tells that from the application's own call.
     */
    static boolean isResettingWhatItHasRead() {
        return HAS_WEB
                && Web.hasSafeMethod()
                && StackWalker.getInstance().walk(frames -> frames.limit(FRAMES).anyMatch(CurrentRequest::resets));
    }

    private static boolean resets(final StackWalker.StackFrame frame) {
        return frame.getClassName().equals(MODEL)
                || (frame.getClassName().equals(SCOPE)
                        && frame.getMethodName().equals("updateAccessedSessionAttributes"));
    }

    /** Apart, so that the outer class links without servlets. */
    static final class Web {
        static Optional<String> sessionId() {
            try {
                return request().map(request -> request.getSession(false)).map(HttpSession::getId);
            } catch (final IllegalStateException e) {
                // This thread has inherited a request that has ended.
                return Optional.empty();
            }
        }

        static boolean hasSafeMethod() {
            return request()
                    .map(HttpServletRequest::getMethod)
                    .map(SAFE_METHODS::contains)
                    .orElse(true);
        }

        static Optional<HttpServletRequest> request() {
            if (FILTERED.get() != null) {
                return Optional.of((HttpServletRequest) FILTERED.get());
            }
            return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                    ? Optional.of(current.getRequest())
                    : Optional.empty();
        }
    }
}
