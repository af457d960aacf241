package io.quorate.testkit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The writes of one key, each with a value of its own. It tells whether a read has shown what a linearizable register can hold. */
final class KeyWrites {
    private final List<Write> writes = new ArrayList<>();

    /** The value is null for a delete or an expiry. */
    static final class Write {
        private final String value;
        private final long beganNs;
        private final Write expired;

        /** By then it has surely taken effect: it was acknowledged, or a read has shown it. */
        private long effectiveNs = Long.MAX_VALUE;

        private Write(final String value, final long beganNs, final Write expired) {
            this.value = value;
            this.beganNs = beganNs;
            this.expired = expired;
        }

        void acknowledge(final long nowNs) {
            effectiveNs = Math.min(effectiveNs, nowNs);
        }

        private boolean follows(final Write other) {
            // An expiry ends only the value of its own write.
            return other.effectiveNs < beganNs
                    || other.equals(expired)
                    || (other.expired != null && other.expired.effectiveNs < beganNs);
        }
    }

    KeyWrites() {
        begin(null, false, -2).acknowledge(-1);
    }

    Write begin(final String value, final boolean expires, final long nowNs) {
        final Write write = new Write(value, nowNs, null);
        writes.add(write);
        if (expires) {
            writes.add(new Write(null, nowNs, write));
        }
        return write;
    }

    /** Whether a read that has just ended may show this value, or null for none. Later reads are then held to it. */
    boolean accepts(final String value, final long beganNs, final long endedNs) {
        final List<Write> sources = writes.stream()
                .filter(write -> Objects.equals(write.value, value) && write.beganNs < endedNs)
                .filter(write ->
                        writes.stream().noneMatch(later -> later.effectiveNs < beganNs && later.follows(write)))
                .toList();
        if (sources.size() == 1) {
            sources.get(0).acknowledge(endedNs);
        }
        return !sources.isEmpty();
    }
}
