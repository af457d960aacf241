package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.spring.QuorateAutoConfiguration;
import jakarta.servlet.http.HttpSessionListener;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.event.EventListener;
import org.springframework.security.core.session.SessionRegistryImpl;
import org.springframework.security.web.session.HttpSessionEventPublisher;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.events.SessionExpiredEvent;

@Tag("slow")
class IgnoredSettingsTest {
    private final WebApplicationContextRunner servlet = new WebApplicationContextRunner();

    static class Cleaner {
        @EventListener(SessionExpiredEvent.class)
        void clean() {}
    }

    private static String warningsOf(final AbstractApplicationContextRunner<?, ?, ?> runner) {
        final StringBuilder warnings = new StringBuilder();
        final Logger log = Logger.getLogger(IgnoredSettings.class.getName());
        log.setFilter(line -> warnings.append(line.getMessage()).isEmpty());
        runner.withConfiguration(AutoConfigurations.of(
                        QuorateAutoConfiguration.class, QuorateSessionAutoConfiguration.class, IgnoredSettings.class))
                .withPropertyValues("quorate.url=quorate+embedded://")
                .run(context -> assertNull(context.getStartupFailure()));
        log.setFilter(null);
        return warnings.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.redis.flush-mode=${GONE}", "redis.flush-mode=immediate", "redis.save-mode=always"})
    void shouldNameAPropertyWhenItHasLostItsEffect(final String setting) {
        assertTrue(warningsOf(servlet.withPropertyValues("spring.session." + setting))
                .contains(setting.split("=", -1)[0] + " has no effect"));
    }

    @Test
    @Tag("full")
    void shouldNameABeanWhenItHasLostItsEffect() {
        final String warnings = warningsOf(servlet.withBean("myCleaner", Cleaner.class)
                .withBean("myRegistry", SessionRegistryImpl.class, SessionRegistryImpl::new)
                .withBean("myIds", SessionIdGenerator.class, () -> () -> "id")
                .withBean("myListener", HttpSessionListener.class, () -> new HttpSessionListener() {})
                .withBean(ConcurrentMapCacheManager.class)
                .withPropertyValues("spring.cache.redis.time-to-live=1m"));
        List.of("myCleaner", "myRegistry", "myIds", "myListener", "add quorate-spring-cache")
                .forEach(name -> assertTrue(warnings.contains(name), name));
    }

    @Test
    void shouldWarnWhenTheApplicationIsReactive() {
        assertTrue(warningsOf(new ReactiveWebApplicationContextRunner()).contains("WebFlux"));
    }

    @Test
    void shouldSayNothingWhenTheAdviceIsFollowed() {
        assertEquals(
                "",
                warningsOf(servlet.withBean(HttpSessionEventPublisher.class)
                        .withPropertyValues(
                                "spring.session.redis.namespace=shop",
                                "spring.session.redis.flush-mode=ON_SAVE",
                                "spring.session.redis.repository-type=indexed")));
    }
}
