package io.quorate.testkit.simulation;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges transactions by their calls and results alone: it searches for one order that explains all reads, and keeps to real time. */
final class SerialOrder {
    static final String ABSENT = "-";

    /** The end of a call whose client has died, or that has ended in doubt. It may have taken effect at any later time, or never. */
    static final long NEVER = Long.MAX_VALUE;

    /** No two calls write the same value, except for {@link #ABSENT}. Calls that have surely changed nothing and tell nothing are left out. */
    record Call(long beganNs, long endedNs, Map<String, String> reads, Map<String, String> writes) {}

    private record Position(BitSet done, Map<String, String> values) {}

    private final List<Call> calls;
    private final Set<Position> visited = new HashSet<>();

    private SerialOrder(final List<Call> all) {
        final Set<String> read =
                all.stream().flatMap(call -> call.reads.values().stream()).collect(Collectors.toSet());
        // An open call that nobody has seen only doubles the search.
        calls = all.stream()
                .filter(call -> call.endedNs != NEVER
                        || call.writes.values().stream()
                                .anyMatch(value -> value.equals(ABSENT) || read.contains(value)))
                .sorted(Comparator.comparingLong(Call::endedNs))
                .toList();
    }

    static boolean exists(final List<Call> calls) {
        return new SerialOrder(calls).search(new Position(new BitSet(), Map.of()));
    }

    private boolean search(final Position at) {
        final int first = at.done.nextClearBit(0);
        if (first == calls.size() || calls.get(first).endedNs == NEVER) {
            return true;
        }
        if (!visited.add(at)) {
            return false;
        }
        for (int i = first; i < calls.size(); i = at.done.nextClearBit(i + 1)) {
            final Call call = calls.get(i);
            if (call.beganNs <= calls.get(first).endedNs && fits(call, at.values)) {
                final BitSet done = (BitSet) at.done.clone();
                done.set(i);
                final Map<String, String> values = new HashMap<>(at.values);
                values.putAll(call.writes);
                if (search(new Position(done, values))) {
                    return true;
                }
                if (call.writes.isEmpty()) {
                    // Taking a read early rules no order out.
                    return false;
                }
            }
        }
        return false;
    }

    private static boolean fits(final Call call, final Map<String, String> values) {
        return call.reads.entrySet().stream()
                .allMatch(read -> values.getOrDefault(read.getKey(), ABSENT).equals(read.getValue()));
    }
}
