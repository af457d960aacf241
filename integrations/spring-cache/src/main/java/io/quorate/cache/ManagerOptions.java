package io.quorate.cache;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a builder has ended with. {@code ofOthers} is null if only the named caches exist. */
record ManagerOptions(
        Map<String, QuorateCacheConfiguration> named,
        @Nullable QuorateCacheConfiguration ofOthers,
        String application,
        boolean isTransactionAware,
        boolean hasMetrics,
        List<String> allowedClasses) {
    Stream<QuorateCacheConfiguration> configurations() {
        return Stream.concat(named.values().stream(), Stream.ofNullable(ofOthers));
    }
}
