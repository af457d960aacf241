package io.quorate.session;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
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
        filters.apply(new OneRequest()).doFilter(request, response, chain);
    }

    private final class OneRequest implements SessionRepository<S> {
        private volatile @Nullable S found;

        @Override
        public @Nullable S findById(final String id) {
            S session = found;
            if (session == null || !session.getId().equals(id)) {
                session = repository.findById(id);
                if (session != null) {
                    // A renewal that is due cannot wait for the end of the request: the session might expire first.
                    session.setLastAccessedTime(Instant.now());
                    repository.save(session);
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
