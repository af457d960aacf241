package io.quorate.session;

import io.quorate.QuorateClient;
import io.quorate.spring.QuorateAutoConfiguration;
import jakarta.servlet.DispatcherType;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.web.server.Cookie.SameSite;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.security.web.authentication.SpringSessionRememberMeServices;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Keeps the sessions of a servlet application in the cluster, unless the application has its own repository. */
@AutoConfiguration(
        after = QuorateAutoConfiguration.class,
        beforeName = {QuorateSessionAutoConfiguration.BOOT_3, QuorateSessionAutoConfiguration.BOOT_4})
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnMissingBean(value = SessionRepository.class, ignored = QuorateSessionRepository.class)
@EnableConfigurationProperties(QuorateSessionProperties.class)
public class QuorateSessionAutoConfiguration {

    static final String BOOT_3 = "org.springframework.boot.autoconfigure.session.SessionAutoConfiguration";
    static final String BOOT_4 = "org.springframework.boot.session.autoconfigure.SessionAutoConfiguration";

    QuorateSessionAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    QuorateSessionRepository quorateSessionRepository(
            final QuorateClient client,
            final QuorateSessionProperties properties,
            final Environment environment,
            final ConfigurableListableBeanFactory beans) {
        final Duration timeout = seconds(environment, "spring.session.timeout")
                .or(() -> seconds(environment, "server.servlet.session.timeout"))
                .orElse(Duration.ofMinutes(30));
        return new QuorateSessionRepository(client, properties, timeout, beans);
    }

    /** Boot's classes for these properties are in different packages in versions 3 and 4. */
    private static Optional<Duration> seconds(final Environment environment, final String name) {
        return Optional.ofNullable(environment.getProperty(name))
                .filter(StringUtils::hasText)
                .map(text -> DurationStyle.detectAndParse(text, ChronoUnit.SECONDS));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(SessionRepositoryFilter.class)
    static class Filtering extends SpringHttpSessionConfiguration {
        @Bean
        @Override
        public <S extends Session> SessionRepositoryFilter<? extends Session> springSessionRepositoryFilter(
                final SessionRepository<S> repository) {
            return new ReadOnceFilter<>(repository, super::springSessionRepositoryFilter);
        }
    }

    /** Without it, {@code maximumSessions} counts in each instance, and waits for events that tell of a logout. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(SessionRegistry.class)
    static class Security {
        @Bean
        @Fallback
        @ConditionalOnMissingBean
        SessionRegistry quorateSessionRegistry(final QuorateSessionRepository sessions) {
            return new QuorateSessionRegistry(sessions);
        }
    }

    /** Boot 4 has these beans in a module of its own. A dependency on that would break Boot 3. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass({BOOT_3, BOOT_4})
    static class WithoutBootsModule {
        private static final String COOKIE = "server.servlet.session.cookie.";

        @Bean
        DelegatingFilterProxyRegistrationBean quorateSessionFilterRegistration() {
            final var filter = new DelegatingFilterProxyRegistrationBean("springSessionRepositoryFilter");
            filter.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC, DispatcherType.ERROR);
            filter.setOrder(SessionRepositoryFilter.DEFAULT_ORDER);
            return filter;
        }

        @Bean
        @ConditionalOnMissingBean
        CookieSerializer quorateSessionCookie(final Environment environment) {
            final DefaultCookieSerializer cookie = new DefaultCookieSerializer();
            final Binder binder = Binder.get(environment);
            binder.bind(COOKIE + "name", String.class).ifBound(cookie::setCookieName);
            binder.bind(COOKIE + "domain", String.class).ifBound(cookie::setDomainName);
            binder.bind(COOKIE + "path", String.class).ifBound(cookie::setCookiePath);
            binder.bind(COOKIE + "http-only", Boolean.class).ifBound(cookie::setUseHttpOnlyCookie);
            binder.bind(COOKIE + "secure", Boolean.class).ifBound(cookie::setUseSecureCookie);
            binder.bind(COOKIE + "partitioned", Boolean.class).ifBound(cookie::setPartitioned);
            binder.bind(COOKIE + "same-site", SameSite.class)
                    .ifBound(site -> cookie.setSameSite(site.attributeValue()));
            seconds(environment, COOKIE + "max-age").ifPresent(age -> cookie.setCookieMaxAge((int) age.toSeconds()));
            if (ClassUtils.isPresent("org.springframework.security.web.authentication.RememberMeServices", null)) {
                cookie.setRememberMeRequestAttribute(SpringSessionRememberMeServices.REMEMBER_ME_LOGIN_ATTR);
            }
            return cookie;
        }
    }

    /** Boot 4 has Actuator's endpoint in that module too. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass({BOOT_3, BOOT_4})
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class Actuator {
        @Bean
        @ConditionalOnAvailableEndpoint
        SessionsEndpoint quorateSessionsEndpoint(final QuorateSessionRepository sessions) {
            return new SessionsEndpoint(sessions);
        }
    }
}
