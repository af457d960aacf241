package io.quorate.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.QuorateClient;
import io.quorate.micrometer.MetricsDetail;
import io.quorate.micrometer.QuorateMetrics;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Adds a health indicator and metrics for the application's one client, where Actuator and Micrometer are present. */
@AutoConfiguration(after = QuorateAutoConfiguration.class)
public class QuorateMonitoringAutoConfiguration {

    QuorateMonitoringAutoConfiguration() {}

    /** Spring Boot's own condition is in different modules in versions 3 and 4. */
    static final class HealthEnabled implements Condition {
        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata metadata) {
            final Environment properties = context.getEnvironment();
            final boolean byDefault = properties.getProperty("management.health.defaults.enabled", Boolean.class, true);
            return properties.getProperty("management.health.quorate.enabled", Boolean.class, byDefault);
        }
    }

    /** Spring Boot 3. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @Conditional(HealthEnabled.class)
    static class Health3 {
        @Bean
        @ConditionalOnSingleCandidate(QuorateClient.class)
        @ConditionalOnMissingBean(name = "quorateHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator quorateHealthIndicator(final QuorateClient client) {
            return () -> {
                final ClientHealth health = ClientHealth.of(client);
                return org.springframework.boot.actuate.health.Health.status(health.isUp() ? "UP" : "DOWN")
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    /** Spring Boot 4 has moved the same classes. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @Conditional(HealthEnabled.class)
    static class Health4 {
        @Bean
        @ConditionalOnSingleCandidate(QuorateClient.class)
        @ConditionalOnMissingBean(name = "quorateHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator quorateHealthIndicator(final QuorateClient client) {
            return () -> {
                final ClientHealth health = ClientHealth.of(client);
                return org.springframework.boot.health.contributor.Health.status(health.isUp() ? "UP" : "DOWN")
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    @EnableConfigurationProperties(QuorateProperties.class)
    @Import({PackagedFiles.class, KnownProperties.class})
    static class Metrics {
        /** Spring Boot binds it to every registry. Its meters outlive it, so that a last push has them. */
        @Bean(destroyMethod = "")
        @ConditionalOnSingleCandidate(QuorateClient.class)
        @ConditionalOnMissingBean
        QuorateMetrics quorateMetrics(final QuorateClient client, final QuorateProperties properties) {
            return new QuorateMetrics(
                    client, List.of(), Objects.requireNonNullElse(properties.metrics(), MetricsDetail.BASIC));
        }
    }
}
