package io.quorate.spring;

import java.util.List;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Role;

/** Keeps {@link QuorateProperties} from refusing as unknown the properties below its prefix that other records bind. */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
final class KnownProperties implements ConfigurationPropertiesBindHandlerAdvisor {
    private static final List<String> NAMES = List.of("ssl.bundle", "lock.namespace", "lock.shutdown-timeout");

    @Override
    public BindHandler apply(final BindHandler parent) {
        return new AbstractBindHandler(parent) {
            @Override
            public <T> Bindable<T> onStart(
                    final ConfigurationPropertyName name, final Bindable<T> target, final BindContext context) {
                if (target.getType().toClass() == QuorateProperties.class) {
                    for (final String known : NAMES) {
                        super.onSuccess(name.append(known), Bindable.of(String.class), context, "");
                    }
                }
                return super.onStart(name, target, context);
            }
        };
    }
}
