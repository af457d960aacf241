package io.quorate.spring;

import io.micrometer.tracing.Tracer;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.metrics.ClientListener;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.internal.Introduction;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Creates a {@link QuorateClient} from {@code quorate.url}, unless the application has its own. Spring closes it after the web server has stopped
 * and the beans that use it are destroyed; it then waits for the operations in flight.
 */
@AutoConfiguration
@ConditionalOnMissingBean(QuorateClient.class)
@EnableConfigurationProperties({QuorateProperties.class, QuorateSslProperties.class})
@Import({PackagedFiles.class, BundleFiles.class, KnownProperties.class})
public class QuorateAutoConfiguration {

    QuorateAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    QuorateConnectionDetails quorateConnectionDetails(
            final QuorateProperties properties, final ObjectProvider<TestCluster> testCluster) {
        final String url = StringUtils.hasText(properties.url()) ? properties.url() : null;
        // Only the client asks, so a test that replaces it needs no URL.
        return () -> {
            if (url == null && testCluster.getIfAvailable() == null) {
                throw new IllegalArgumentException("quorate.url is not set: set it to the cluster's servers, as in"
                        + " quorate://127.0.0.1:7001, or for tests to quorate+embedded://");
            }
            return url == null ? Scheme.EMBEDDED.prefix() : url;
        };
    }

    @Bean
    QuorateClient quorateClient(
            final QuorateProperties properties,
            final QuorateConnectionDetails details,
            final BundleFiles bundle,
            final Environment environment,
            final ObjectProvider<TestCluster> testCluster,
            final ObjectProvider<Tracing> tracing,
            final ObjectProvider<ClientListener> listener,
            final ObjectProvider<QuorateClientCustomizer> customizers) {
        final TestCluster cluster = testCluster.getIfAvailable();
        final ClientUrl url = properties.completeUrl(details.getUrl());
        final boolean isEmbedded = cluster != null || url.scheme() == Scheme.EMBEDDED;
        final QuorateClientBuilder builder =
                QuorateClient.builder((isEmbedded ? url : bundle.addTo(url, details.getSslBundle())).toString());
        final String application = environment.getProperty("spring.application.name");
        if (StringUtils.hasText(application) && !url.parameters().containsKey(Parameter.CLIENT_NAME)) {
            // A long name must not keep the application from starting.
            builder.name(application.substring(0, Math.min(application.length(), Introduction.MAX_NAME_CHARS)));
        }
        tracing.ifAvailable(traces -> builder.listener(traces.listener()));
        listener.ifAvailable(builder::listener);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return (cluster == null ? builder : cluster.fit(builder)).connect();
    }

    /** Stands for an optional library, whose classes the client's bean must not name. */
    interface TestCluster {
        QuorateClientBuilder fit(QuorateClientBuilder builder);
    }

    /** Likewise. */
    interface Tracing {
        ClientListener listener();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(EmbeddedCluster.class)
    static class Embedded {
        @Bean
        @ConditionalOnSingleCandidate(EmbeddedCluster.class)
        TestCluster quorateTestCluster(final EmbeddedCluster cluster) {
            return cluster::fit;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    static class Traces {
        @Bean
        Tracing quorateTracing(final ObjectProvider<Tracer> tracers) {
            return () -> {
                final Tracer tracer = tracers.getIfUnique();
                return tracer == null || tracer == Tracer.NOOP ? ClientListener.NONE : new OperationSpans(tracer);
            };
        }
    }
}
