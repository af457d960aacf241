package io.quorate.spring;

import io.quorate.url.internal.TransportProvider;
import java.lang.reflect.RecordComponent;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** What a client finds by name at run time, which an ahead-of-time build cannot see. */
final class QuorateHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(final RuntimeHints hints, final @Nullable ClassLoader loader) {
        for (final RecordComponent property : QuorateProperties.class.getRecordComponents()) {
            hints.reflection().registerMethod(property.getAccessor(), ExecutableMode.INVOKE);
        }
        ServiceLoader.load(TransportProvider.class, loader).stream().forEach(provider -> hints.reflection()
                .registerType(provider.type(), MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS));
        hints.resources()
                .registerPattern("META-INF/services/" + TransportProvider.class.getName())
                .registerPattern("io/quorate/transport/redis/internal/*.lua");
    }
}
