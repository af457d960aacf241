package io.quorate.spring;

import io.quorate.QuorateClient;
import io.quorate.shedlock.QuorateLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/** Gives ShedLock a provider on the application's one client. It comes last, so that any other provider stays in use. */
@AutoConfiguration(after = QuorateAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({LockProvider.class, QuorateLockProvider.class})
@EnableConfigurationProperties(QuorateLockProperties.class)
public class QuorateLockAutoConfiguration {

    QuorateLockAutoConfiguration() {}

    @Bean
    @ConditionalOnSingleCandidate(QuorateClient.class)
    @ConditionalOnMissingBean(LockProvider.class)
    QuorateLockProvider quorateLockProvider(final QuorateClient client, final QuorateLockProperties properties) {
        return new QuorateLockProvider(client, properties.namespace());
    }

    /** Also for a provider that the application has made. */
    @Bean
    LockShutdown quorateLockShutdown(
            final ConfigurableApplicationContext context, final QuorateLockProperties properties) {
        return new LockShutdown(context, properties.shutdownTimeout());
    }
}
