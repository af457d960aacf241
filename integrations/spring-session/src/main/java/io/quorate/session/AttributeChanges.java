package io.quorate.session;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a request saves.
 *
 * @param values the new bytes by name, or {@link StoredSession#REMOVED}
 * @param detected the bytes that the request had read, for each change that was only detected. That may be no more than a getter
 *     that remembers its result
 */
record AttributeChanges(Map<String, byte[]> values, Map<String, byte[]> detected) {

    /** Leaves out the detected changes of attributes that another request has saved meanwhile. */
    Map<String, byte[]> applicableTo(final StoredSession stored) {
        final Map<String, byte[]> applicable = new HashMap<>(values);
        detected.forEach((name, read) -> {
            if (!Arrays.equals(read, stored.attributes().getOrDefault(name, StoredSession.REMOVED))) {
                applicable.remove(name);
            }
        });
        return applicable;
    }

    /** The names of those that were left out. */
    List<String> missingIn(final StoredSession saved) {
        return detected.keySet().stream()
                .filter(name ->
                        !Arrays.equals(values.get(name), saved.attributes().getOrDefault(name, StoredSession.REMOVED)))
                .toList();
    }
}
