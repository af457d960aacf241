package io.quorate.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Role;

/**
 * The properties below {@code quorate.ssl}.
 *
 * @param bundle Name of the SSL bundle that encrypts connections, in place of the files for TLS.
 */
@ConfigurationProperties("quorate.ssl")
record QuorateSslProperties(@Nullable String bundle) {

    /** Keeps {@link QuorateProperties}, whose constructor is released API, from refusing the property as unknown. */
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static final class Known implements ConfigurationPropertiesBindHandlerAdvisor {
        @Override
        public BindHandler apply(final BindHandler parent) {
            return new AbstractBindHandler(parent) {
                @Override
                public <T> Bindable<T> onStart(
                        final ConfigurationPropertyName name, final Bindable<T> target, final BindContext context) {
                    if (target.getType().toClass() == QuorateProperties.class) {
                        super.onSuccess(name.append("ssl.bundle"), Bindable.of(String.class), context, "");
                    }
                    return super.onStart(name, target, context);
                }
            };
        }
    }
}
