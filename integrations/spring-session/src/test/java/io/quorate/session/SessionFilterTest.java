package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.spring.QuorateAutoConfiguration;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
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
import org.springframework.session.web.http.SessionRepositoryFilter;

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
    @Tag("full")
    void shouldGiveNoSessionWhenTheCookieIsAHandle() {
        runner.run(context -> {
            final QuorateSessionRepository sessions = context.getBean(QuorateSessionRepository.class);
            serve(context.getBean(Filter.class), request -> request.getSession()
                    .setAttribute(QuorateSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ada"));
            final String handle =
                    sessions.findByPrincipalName("ada").keySet().iterator().next();
            final Cookie cookie =
                    new Cookie("SESSION", Base64.getEncoder().encodeToString(handle.getBytes(StandardCharsets.UTF_8)));

            serve(context.getBean(Filter.class), request -> assertNull(request.getSession(false)), cookie);
            assertThrows(
                    IllegalStateException.class,
                    () -> serve(new SessionRepositoryFilter<>(sessions), HttpServletRequest::getSession, cookie));
        });
    }

    @Test
    void shouldSetTheCookieBeforeTheLastByteWhenTheLengthIsAPlainHeader() {
        runner.run(context -> {
            final MockHttpServletResponse response = new MockHttpServletResponse();
            context.getBean(Filter.class).doFilter(new MockHttpServletRequest(), response, (in, out) -> {
                ((HttpServletRequest) in).getSession();
                ((HttpServletResponse) out).setHeader("content-length", "2");
                out.getOutputStream().write(new byte[2]);
                assertNotNull(response.getCookie("SESSION"));
            });
        });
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
