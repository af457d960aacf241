package io.quorate.session;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;

/** Spring's filter reads the session again after it has committed the response. This one spares that round trip. */
final class ReadOnceFilter<S extends Session> extends SessionRepositoryFilter<S> {

    private final SessionRepository<S> repository;
    private final Function<SessionRepository<S>, Filter> filters;

    ReadOnceFilter(final SessionRepository<S> repository, final Function<SessionRepository<S>, Filter> filters) {
        super(repository);
        this.repository = repository;
        this.filters = filters;
    }

    @Override
    protected void doFilterInternal(
            final HttpServletRequest request, final HttpServletResponse response, final FilterChain chain)
            throws ServletException, IOException {
        final OneRequest sessions = new OneRequest();
        filters.apply(sessions).doFilter(request, response, (in, out) -> {
            final HttpServletRequest renewing = new Renewing((HttpServletRequest) in, sessions::renew);
            final Object outer = CurrentRequest.swap(renewing);
            try {
                chain.doFilter(renewing, new LengthReportingResponse((HttpServletResponse) out));
            } finally {
                CurrentRequest.swap(outer);
            }
        });
    }

    /**
     * Renews the session when the request first obtains it: by the end of a long request it might have expired. A request that only asks
     * whether its ID is valid renews nothing.
     */
    private static final class Renewing extends HttpServletRequestWrapper {
        private final Runnable renewal;
        private final AtomicBoolean isObtained = new AtomicBoolean();

        Renewing(final HttpServletRequest request, final Runnable renewal) {
            super(request);
            this.renewal = renewal;
        }

        @Override
        public @Nullable HttpSession getSession(final boolean create) {
            final HttpSession session = super.getSession(create);
            if (session != null && !isObtained.getAndSet(true)) {
                renewal.run();
            }
            return session;
        }

        @Override
        public @Nullable HttpSession getSession() {
            return getSession(true);
        }
    }

    private final class OneRequest implements SessionRepository<S> {
        private volatile @Nullable S found;

        void renew() {
            final S session = found;
            if (session != null) {
                repository.save(session);
            }
        }

        @Override
        public @Nullable S findById(final String id) {
            if (SessionIds.isHandle(id)) {
                return null;
            }
            S session = found;
            if (session == null || !session.getId().equals(id)) {
                session = repository.findById(id);
                if (session != null) {
                    found = session;
                }
            }
            return session;
        }

        @Override
        public void deleteById(final String id) {
            found = null;
            repository.deleteById(id);
        }

        @Override
        public S createSession() {
            return repository.createSession();
        }

        @Override
        public void save(final S session) {
            repository.save(session);
        }
    }
}
