package io.quorate.near;

import io.quorate.KeyResult;
import io.quorate.error.QuorateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The keys of one {@code getAll}: its hits, and a load for each miss. */
final class NearBatch<R> {
    final List<KeyLoad<R>> loads = new ArrayList<>();

    private final Map<String, Supplier<NearEntry<R>>> byKey = new LinkedHashMap<>();
    private final LocalCopies<R> copies;

    NearBatch(final LocalCopies<R> copies, final List<String> keys) {
        this.copies = copies;
        keys.forEach(key -> byKey.computeIfAbsent(key, this::lookUp));
    }

    private Supplier<NearEntry<R>> lookUp(final String key) {
        final NearEntry<R> hit = copies.hitOf(key);
        if (hit != null) {
            return () -> hit;
        }
        try {
            final KeyLoad<R> load = copies.newLoad(key);
            loads.add(load);
            return load::result;
        } catch (final QuorateException invalid) {
            return () -> {
                throw invalid;
            };
        }
    }

    /** After all loads have ended. It runs the user's codec. */
    Map<String, KeyResult<R>> results() {
        final Map<String, KeyResult<R>> all = new LinkedHashMap<>();
        byKey.forEach((key, entry) -> all.put(key, resultOf(entry)));
        return Collections.unmodifiableMap(all);
    }

    private KeyResult<R> resultOf(final Supplier<NearEntry<R>> entry) {
        try {
            return new KeyResult<>(copies.resultOf(entry.get()), null);
        } catch (final QuorateException error) {
            return new KeyResult<>(null, error);
        }
    }
}
