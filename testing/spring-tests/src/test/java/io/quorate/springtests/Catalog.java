package io.quorate.springtests;

import jakarta.servlet.http.HttpSession;
import java.io.File;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** An application with caches and a limit on logins. It names neither Quorate nor Redis. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@Import({Catalog.Prices.class, Catalog.Pages.class})
public class Catalog {
    public static void main(final String[] arguments) {
        Shop.builder(Catalog.class).run(arguments);
    }

    @Bean
    SecurityFilterChain security(final HttpSecurity http) throws Exception {
        return http.csrf(csrf -> csrf.disable())
                .authorizeHttpRequests(pages -> pages.requestMatchers("/me")
                        .authenticated()
                        .anyRequest()
                        .permitAll())
                .requestCache(requests -> requests.disable())
                .authenticationManager(attempt ->
                        UsernamePasswordAuthenticationToken.authenticated(attempt.getName(), null, List.of()))
                .sessionManagement(sessions -> sessions.maximumSessions(2)
                        .maxSessionsPreventsLogin(true)
                        .expiredUrl("/expired"))
                .formLogin(Customizer.withDefaults())
                .build();
    }

    /** Each method returns {@code v} unless the cache answers. */
    static class Prices {
        @Cacheable(cacheNames = "prices", key = "#k")
        public Object get(final Object k, final Object v) {
            return v;
        }

        @Cacheable(cacheNames = "prices", key = "#k", sync = true)
        public Object sync(final Object k, final Object v) {
            return v;
        }

        @Cacheable(cacheNames = "prices", key = "#k")
        public Optional<Object> optional(final Object k, final Object v) {
            return Optional.ofNullable(v);
        }

        @Cacheable(cacheNames = "prices", key = "#k")
        public CompletableFuture<Object> future(final Object k, final Object v) {
            return CompletableFuture.supplyAsync(() -> v, CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
        }

        @Cacheable(cacheNames = "prices", key = "#k", sync = true)
        public CompletableFuture<Object> syncFuture(final Object k, final Object v) {
            return CompletableFuture.completedFuture(v);
        }

        @Cacheable(cacheNames = "brief", key = "#k")
        public Object brief(final Object k, final Object v) {
            return v;
        }

        @CachePut(cacheNames = "prices", key = "#k")
        public Object put(final Object k, final Object v) {
            return v;
        }

        @CacheEvict("prices")
        public String evict(final Object k) {
            return "evicted";
        }

        @CacheEvict(cacheNames = "prices", allEntries = true)
        public String clear() {
            return "cleared";
        }
    }

    @RestController
    record Pages(Prices prices, FindByIndexNameSessionRepository<?> sessions, SessionRegistry registry) {
        @GetMapping("/cache/{call}")
        String cache(@PathVariable final String call, final String k, final String v) {
            return String.valueOf(
                    switch (call) {
                        case "get" -> prices.get(k, v);
                        case "number" -> prices.get(Long.valueOf(k), v);
                        case "long" -> prices.get("x".repeat(5_000) + k, v);
                        case "file" -> prices.get(k, new File(v));
                        case "unserializable" -> prices.get(k, new Object());
                        case "large" ->
                            prices.get(k, v.repeat(2 << 20)).toString().charAt(0);
                        case "page" ->
                            prices.get(k, v.repeat(20_000)).toString().charAt(0);
                        case "sync" -> prices.sync(k, v);
                        case "optional" -> prices.optional(k, v);
                        case "future" -> prices.future(k, v).join();
                        case "sync-future" -> prices.syncFuture(k, v).join();
                        case "brief" -> prices.brief(k, v);
                        case "put" -> prices.put(k, v);
                        case "evict" -> prices.evict(k);
                        default -> prices.clear();
                    });
        }

        @GetMapping("/me")
        String me(final Principal user) {
            return user.getName();
        }

        @GetMapping("/count")
        int count(final String user) {
            return sessions.findByPrincipalName(user).size();
        }

        @GetMapping("/id-length")
        int idLength(final String user) {
            return sessions.findByPrincipalName(user).keySet().iterator().next().length();
        }

        @GetMapping("/end-others")
        String endOthers(final Principal user, final HttpSession own) {
            sessions.findByPrincipalName(user.getName()).keySet().stream()
                    .filter(id -> !id.equals(own.getId()))
                    .forEach(sessions::deleteById);
            return "ended";
        }

        @GetMapping("/expire")
        String expire(final String user) {
            registry.getAllSessions(user, false).forEach(session -> session.expireNow());
            return "ended";
        }
    }
}
