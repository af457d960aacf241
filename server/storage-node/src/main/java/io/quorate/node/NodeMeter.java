package io.quorate.node;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One metric of a node, which is read on demand.
 *
 * @param name lower-case words with dots between them, without the unit: {@code quorate.node.keys}
 * @param isCounter whether it only grows while the process lives
 * @param unit base unit, such as {@code bytes} or {@code seconds}; null for a plain count
 * @param description one sentence
 * @param value thread-safe, and never blocks
 */
public record NodeMeter(
        String name, boolean isCounter, @Nullable String unit, String description, DoubleSupplier value) {
    /**
     * A number that may fall.
     *
     * @param name as in the record
     * @param unit as in the record
     * @param description as in the record
     * @param value as in the record
     * @return the meter
     */
    public static NodeMeter gauge(
            final String name, final @Nullable String unit, final String description, final DoubleSupplier value) {
        return new NodeMeter(name, false, unit, description, value);
    }

    /**
     * A count that only grows.
     *
     * @param name as in the record
     * @param description as in the record
     * @param value as in the record
     * @return the meter
     */
    public static NodeMeter counter(final String name, final String description, final DoubleSupplier value) {
        return new NodeMeter(name, true, null, description, value);
    }
}
