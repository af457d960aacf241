package io.quorate.cli.internal.top;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The usage of keys, or of prefixes. It forgets the least used when it is full, so a long run needs bounded memory. */
final class UsageTable {
    private static final int MAX_SIZE = 200_000;
    private static final int KEPT_OF_EACH_ORDER = MAX_SIZE / 8;

    static final Comparator<Usage> BY_CALLS = descending(usage -> usage.calls);
    static final Comparator<Usage> BY_BYTES = descending(usage -> usage.bytes);
    static final Comparator<Usage> BY_RIVALS = Comparator.comparingInt((Usage usage) -> -usage.rivalCount())
            .thenComparing(descending(usage -> usage.collisions));

    private final Map<Subject, Usage> usages = new HashMap<>();

    private static Comparator<Usage> descending(final ToDoubleFunction<Usage> figure) {
        return Comparator.comparingDouble(figure).reversed().thenComparing(usage -> usage.subject.chars());
    }

    Usage of(final Subject subject) {
        if (usages.size() >= MAX_SIZE) {
            final List<Usage> kept = Stream.of(BY_CALLS, BY_BYTES, BY_RIVALS)
                    .flatMap(order -> usages.values().stream().sorted(order).limit(KEPT_OF_EACH_ORDER))
                    .toList();
            usages.clear();
            kept.forEach(usage -> usages.put(usage.subject, usage));
        }
        return usages.computeIfAbsent(subject, Usage::new);
    }

    @Nullable
    Usage find(final Subject subject) {
        return usages.get(subject);
    }

    Stream<Usage> stream() {
        return usages.values().stream();
    }
}
