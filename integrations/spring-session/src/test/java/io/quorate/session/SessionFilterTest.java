package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.spring.QuorateAutoConfiguration;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.session.SessionAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;

@Tag("slow")
class SessionFilterTest {

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(QuorateAutoConfiguration.class, QuorateSessionAutoConfiguration.class))
            .withPropertyValues("quorate.url=quorate+embedded://?timeout=60s");

    @Test
    void shouldTakeOneRoundTripWhenARequestOnlyReads() {
        runner.run(context -> {
            final Filter filter = context.getBean(Filter.class);
            final Cookie cookie = serve(filter, request -> request.getSession().setAttribute("user", "zoë"))
                    .getCookie("SESSION");
            final QuorateClient client = context.getBean(QuorateClient.class);
            final long before = client.metrics().value(Counter.ATOMIC_PHASES);

            for (int i = 0; i < 10; i++) {
                serve(
                        filter,
                        request -> assertEquals("zoë", request.getSession().getAttribute("user")),
                        cookie);
            }

            assertEquals(before + 10, client.metrics().value(Counter.ATOMIC_PHASES));
            serve(
                    filter,
                    request -> {
                        request.getSession().invalidate();
                        assertNull(request.getSession(false));
                    },
                    cookie);
        });
    }

    @Test
    void shouldFollowBootsPropertiesWhenItsSessionModuleIsThereOrNot() {
        for (final WebApplicationContextRunner boot : List.of(
                runner.withConfiguration(AutoConfigurations.of(SessionAutoConfiguration.class)),
                runner.withClassLoader(new FilteredClassLoader(SessionAutoConfiguration.class)))) {
            boot.withPropertyValues(
                            "server.servlet.session.timeout=900",
                            "server.servlet.session.cookie.name=ID",
                            "server.servlet.session.cookie.secure=true",
                            "server.servlet.session.cookie.same-site=strict")
                    .run(context -> {
                        final String cookie = serve(
                                        context.getBean(Filter.class),
                                        request -> assertEquals(
                                                900, request.getSession().getMaxInactiveInterval()))
                                .getHeader("Set-Cookie");

                        assertTrue(cookie.matches("ID=.*; Secure; HttpOnly; SameSite=Strict"), cookie);
                        assertEquals(
                                3,
                                context.getBean(DelegatingFilterProxyRegistrationBean.class)
                                        .determineDispatcherTypes()
                                        .size());
                    });
        }
    }

    @Test
    void shouldStepBackWhenTheApplicationHasAnotherRepository() {
        runner.withBean(MapSessionRepository.class, () -> new MapSessionRepository(new HashMap<>()))
                .run(context -> {
                    assertInstanceOf(MapSessionRepository.class, context.getBean(SessionRepository.class));
                    assertEquals(Map.of(), context.getBeansOfType(Filter.class));
                });
    }

    private static MockHttpServletResponse serve(
            final Filter filter, final Consumer<HttpServletRequest> servlet, final Cookie... cookies)
            throws IOException, ServletException {
        final MockHttpServletRequest request = new MockHttpServletRequest();
        final MockHttpServletResponse response = new MockHttpServletResponse();
        request.setCookies(cookies);
        filter.doFilter(request, response, (in, out) -> {
            servlet.accept((HttpServletRequest) in);
            out.flushBuffer();
        });
        return response;
    }
}
