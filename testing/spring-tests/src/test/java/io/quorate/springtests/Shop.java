package io.quorate.springtests;

import jakarta.annotation.PreDestroy;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.io.Serializable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.NamingException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.InternalAuthenticationServiceException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.context.annotation.SessionScope;

/** An ordinary web application. It names no class of Quorate, so it runs on any store and any release. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ShopPages.class, ShopPages.Wizard.class})
public class Shop {
    /** Redis is on the class path for the comparison. */
    static final String REDIS_OF_BOOT_3 = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration";

    static final AtomicInteger ENDED_CARTS = new AtomicInteger();

    /** Of Boot 3 and 4. Each start would generate an RSA key. */
    private static final String KEYS_OF_OPENID =
            "org.springframework.boot.autoconfigure.security.oauth2.server.servlet.OAuth2AuthorizationServerJwtAutoConfiguration,"
                    + "org.springframework.boot.security.oauth2.server.authorization.autoconfigure.servlet.OAuth2AuthorizationServerJwtAutoConfiguration";

    public static void main(final String[] arguments) {
        start(arguments);
    }

    static ConfigurableApplicationContext start(final String... arguments) {
        return builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return builder(Shop.class);
    }

    static SpringApplicationBuilder builder(final Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .properties(
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "server.shutdown=immediate",
                        "server.servlet.session.tracking-modes=cookie",
                        "quorate.url=quorate+embedded://",
                        "quorate.timeout=30s",
                        "spring.autoconfigure.exclude=" + REDIS_OF_BOOT_3 + "," + KEYS_OF_OPENID,
                        "quorate.connect-in-background=false",
                        "quorate.dial-timeout=30s",
                        "management.endpoints.web.exposure.include=sessions,metrics");
    }

    static int portOf(final ConfigurableApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    @SuppressWarnings("serial") // as applications write it
    static class Cart implements Serializable {
        private final List<Object> items = new ArrayList<>();

        private Integer total;

        /** A getter that remembers. */
        int total() {
            total = total == null ? 10 * items.size() : total;
            return total;
        }

        List<Object> items() {
            return items;
        }

        @PreDestroy
        void end() {
            ENDED_CARTS.incrementAndGet();
        }
    }

    /** Holds the proxies that Spring injects. */
    @SuppressWarnings("serial") // as applications write it
    static class Checkout implements Serializable {
        private final Cart cart;
        private final ObjectProvider<Cart> carts;
        private final HttpServletRequest request;
        private final HttpSession session;

        Checkout(
                final Cart cart,
                final ObjectProvider<Cart> carts,
                final HttpServletRequest request,
                final HttpSession session) {
            this.cart = cart;
            this.carts = carts;
            this.request = request;
            this.session = session;
        }

        String summary() {
            return cart.items() + " " + (carts.getObject() != null) + " " + request.getQueryString() + " "
                    + session.isNew();
        }
    }

    @Bean
    @SessionScope
    Cart cart() {
        return new Cart();
    }

    @Bean
    @SessionScope
    Checkout checkout(
            final Cart cart,
            final ObjectProvider<Cart> carts,
            final HttpServletRequest request,
            final HttpSession session) {
        return new Checkout(cart, carts, request, session);
    }

    @Bean
    SecurityFilterChain security(final HttpSecurity http) throws Exception {
        return http.csrf(csrf -> csrf.disable())
                .securityMatcher(request -> !request.getRequestURI().equals("/alive"))
                .authorizeHttpRequests(pages -> pages.requestMatchers("/me")
                        .authenticated()
                        .anyRequest()
                        .permitAll())
                .authenticationManager(Shop::logIn)
                .formLogin(Customizer.withDefaults())
                .build();
    }

    @SuppressWarnings("serial") // as applications write it
    private static final class Disconnected extends RuntimeException {
        final Object connection = new Object();

        @Override
        public String getMessage() {
            return "no connection of " + connection.getClass();
        }
    }

    private static Authentication logIn(final Authentication attempt) {
        switch (attempt.getName()) {
            case "ldap" -> {
                final NamingException cause = new NamingException("error 49");
                cause.setResolvedObj(new Object());
                throw new BadCredentialsException("wrong", cause);
            }
            case "database" ->
                throw new InternalAuthenticationServiceException(
                        "down", new DataAccessResourceFailureException("no pool", new SQLException("refused")));
            case "own" -> throw new BadCredentialsException("cut off", new Disconnected());
            default -> {
                return UsernamePasswordAuthenticationToken.authenticated(attempt.getName(), null, List.of());
            }
        }
    }

    /** Not a controller, because Spring MVC obtains the session for its flash maps. */
    @Bean
    @SuppressWarnings("serial") // never stored
    ServletRegistrationBean<HttpServlet> alive() {
        return new ServletRegistrationBean<>(
                new HttpServlet() {
                    @Override
                    protected void doGet(final HttpServletRequest request, final HttpServletResponse response)
                            throws IOException {
                        response.getWriter().print(request.isRequestedSessionIdValid());
                    }
                },
                "/alive");
    }
}
