package io.quorate.cli.internal.top;

import io.quorate.serving.internal.traffic.TrafficSample;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the members have sampled at one time, by their names.
 *
 * @param samples of those that have answered
 * @param problems why the others have not
 */
record Round(Map<String, TrafficSample> samples, Map<String, String> problems) {
    /** More than it takes to read the answers, even on a busy machine. */
    private static final long TOLERATED_MS = 250;

    /**
     * Leaves out the samples that have come long after most. They are of a later time, so their calls would add to those of the others.
     *
     * @param arrivedMs when each sample has come
     */
    Round withoutLate(final Map<String, Long> arrivedMs) {
        final long usualMs = arrivedMs.values().stream()
                .sorted()
                .skip(Math.max(0, arrivedMs.size() - 1) / 2)
                .findFirst()
                .orElse(0L);
        final Round kept = new Round(new TreeMap<>(samples), new TreeMap<>(problems));
        arrivedMs.forEach((name, atMs) -> {
            if (atMs - usualMs > TOLERATED_MS) {
                kept.samples.remove(name);
                kept.problems.put(
                        name, "its sample came " + (atMs - usualMs) + " ms after the others, and is left out");
            }
        });
        return kept;
    }
}
