package io.quorate.session;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Warns at the start of whatever had an effect with Redis, and has none here. It names classes as text, since most are optional. */
@AutoConfiguration
@Lazy(false)
final class IgnoredSettings implements SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredSettings.class);
    private static final String SESSION = "org.springframework.session.";
    private static final String SECURITY = "org.springframework.security.";
    private static final String NO_EVENTS =
            "Quorate's sessions have no events: use Spring Security's events of logins and logouts";

    private final ApplicationContext context;
    private final Environment environment;

    IgnoredSettings(final ApplicationContext context) {
        this.context = context;
        this.environment = context.getEnvironment();
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (has(QuorateSessionRepository.class.getName())) {
            // Boot 4 has renamed them.
            checkProperties("spring.session.redis.");
            checkProperties("spring.session.data.redis.");
            checkBeans();
            checkListeners();
            checkBoot4();
        } else if (isReactive() && !has(SESSION + "ReactiveSessionRepository")) {
            LOG.warn(
                    "the sessions of this WebFlux application stay in each instance, since quorate-spring-session serves only"
                            + " servlet applications: to share them, keep spring-session-data-redis");
        }
        if (isSetBelow("spring.cache.redis")
                && has("org.springframework.cache.CacheManager")
                && !has("org.springframework.data.redis.cache.RedisCacheManager")
                && !has("io.quorate.cache.QuorateCacheManager")) {
            warn(
                    "spring.cache.redis.*",
                    "the cache is neither in Redis nor in Quorate: to share it, add quorate-spring-cache");
        }
    }

    /** By its simple name, since Boot 4 has moved its classes. */
    private boolean isReactive() {
        return context.getClass().getSimpleName().contains("ReactiveWeb");
    }

    private void checkProperties(final String prefix) {
        if (differs(prefix + "flush-mode", "onsave")) {
            warn(
                    prefix + "flush-mode",
                    "a session is saved before its response is sent: to save earlier, flush the response");
        }
        if (differs(prefix + "save-mode", "onsetattribute")) {
            warn(
                    prefix + "save-mode",
                    "changes within an attribute are detected, and yield to those of other requests: to make one win, call setAttribute");
        }
    }

    /** Unlike the environment, a binder takes a placeholder that has lost its variable. */
    private boolean differs(final String name, final String fromDefault) {
        final String text = Binder.get(environment).bind(name, String.class).orElse(fromDefault);
        return !text.replaceAll("[-_]", "").equalsIgnoreCase(fromDefault);
    }

    private void checkBeans() {
        warnOfBeans(SESSION + "SessionIdGenerator", "IDs are random UUIDs: remove it");
        warnOfBeans(
                SESSION + "IndexResolver",
                "sessions are found only by their user: to choose that name, set the attribute PRINCIPAL_NAME_INDEX_NAME");
        warnOfBeans(
                SESSION + "config.SessionRepositoryCustomizer",
                "the repository has no setters: use spring.session.timeout and spring.session.quorate.*");
        for (final String name : namesOf(SECURITY + "core.session.SessionRegistryImpl")) {
            LOG.warn(
                    "the bean {} hears of no logout or timeout, so maximumSessions can lock users out: remove it, and Quorate's SessionRegistry takes its place",
                    name);
        }
        if (has(SECURITY + "oauth2.server.authorization.client.RegisteredClientRepository")
                && !context.containsBean("quorateSessionRegistry")) {
            for (final String name : namesOf(SESSION + "security.SpringSessionBackedSessionRegistry")) {
                LOG.warn(
                        "the bean {} makes Spring Authorization Server refuse OpenID logouts: remove it, and Quorate's SessionRegistry takes its place",
                        name);
            }
        }
    }

    private void checkListeners() {
        final Set<String> names = new TreeSet<>(namesOf("jakarta.servlet.http.HttpSessionListener"));
        // It only passes events on, and those who wait for them are named here.
        namesOf(SECURITY + "web.session.HttpSessionEventPublisher").forEach(names::remove);
        for (final String name : context.getBeanDefinitionNames()) {
            if (listensToSessions(name)) {
                names.add(name);
            }
        }
        names.forEach(name -> warn("the session listener " + name, NO_EVENTS));
    }

    private boolean listensToSessions(final String name) {
        try {
            final Class<?> type = context.getType(name, false);
            return type != null
                    && !type.getName().startsWith("org.springframework.")
                    && (isSessionEvent(ResolvableType.forClass(type)
                                    .as(ApplicationListener.class)
                                    .getGeneric()
                                    .toClass())
                            || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
                                    .anyMatch(IgnoredSettings::takesSessionEvents));
        } catch (final RuntimeException | LinkageError e) {
            // A bean may name classes that are absent. That must not end the start.
            return false;
        }
    }

    private static boolean takesSessionEvents(final Method method) {
        final EventListener listener = AnnotatedElementUtils.getMergedAnnotation(method, EventListener.class);
        return listener != null
                && Stream.concat(Arrays.stream(listener.classes()), Arrays.stream(method.getParameterTypes()))
                        .anyMatch(IgnoredSettings::isSessionEvent);
    }

    private static boolean isSessionEvent(final Class<?> type) {
        return AbstractSessionEvent.class.isAssignableFrom(type)
                || type.getName().startsWith(SECURITY + "core.session.")
                || type.getName().startsWith(SECURITY + "web.session.HttpSession");
    }

    private void checkBoot4() {
        if (context.containsBean("quorateSessionFilterRegistration") && isSetBelow("spring.session.servlet")) {
            warn("spring.session.servlet.*", "Boot 4 reads it in a module of its own: add spring-boot-session");
        }
        if (String.valueOf(SpringBootVersion.getVersion()).matches("4\\.0\\.[0-9]")
                && !has(ReadOnceFilter.class.getName())) {
            LOG.warn("with the application's own session filter, this Spring Boot may send a text without its cookie:"
                    + " upgrade to 4.0.10 or later, or remove @EnableSpringHttpSession");
        }
    }

    private boolean isSetBelow(final String prefix) {
        final ConfigurationPropertyName name = ConfigurationPropertyName.of(prefix);
        return StreamSupport.stream(
                        ConfigurationPropertySources.from(((ConfigurableEnvironment) environment).getPropertySources())
                                .spliterator(),
                        false)
                .anyMatch(source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
    }

    private boolean has(final String type) {
        return !namesOf(type).isEmpty();
    }

    private List<String> namesOf(final String type) {
        final ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(type, loader)
                ? List.of(context.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false))
                : List.of();
    }

    private void warnOfBeans(final String type, final String advice) {
        namesOf(type).forEach(name -> warn("the bean " + name, advice));
    }

    private static void warn(final String setting, final String advice) {
        LOG.warn("{} has no effect; {}", setting, advice);
    }
}
