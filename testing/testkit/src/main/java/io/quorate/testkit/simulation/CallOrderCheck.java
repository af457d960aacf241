package io.quorate.testkit.simulation;

import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.check.Violation.Rule;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks that the versions of one client's single writes of a key rise with their calls, although these overlap. Threads: the simulation thread. */
final class CallOrderCheck {

    /** By key, then by the number of the call. */
    private final Map<String, NavigableMap<Long, Operation>> writes = new TreeMap<>();

    private final Consumer<Violation> violations;
    private long callCount;
    private long lastUncheckedCall;

    CallOrderCheck(final Consumer<Violation> violations) {
        this.violations = violations;
    }

    long nextCall() {
        return ++callCount;
    }

    /** The client may have replaced its logical clock, which orders nothing against the calls so far. */
    void onClockError() {
        writes.clear();
        lastUncheckedCall = callCount;
    }

    /** {@code call} is 0 for the key of a batch. */
    void onReturn(final long call, final Operation operation) {
        if (call <= lastUncheckedCall
                || operation.kind() == Operation.Kind.GET
                || operation.end() != Operation.End.OK) {
            return;
        }
        final NavigableMap<Long, Operation> ofKey = writes.computeIfAbsent(operation.key(), key -> new TreeMap<>());
        final Map.Entry<Long, Operation> earlier = ofKey.lowerEntry(call);
        final Map.Entry<Long, Operation> later = ofKey.higherEntry(call);
        compare(earlier == null ? null : earlier.getValue(), operation);
        compare(operation, later == null ? null : later.getValue());
        ofKey.put(call, operation);
    }

    private void compare(final @Nullable Operation earlier, final @Nullable Operation later) {
        if (earlier != null
                && later != null
                && Objects.requireNonNull(earlier.version()).compareTo(Objects.requireNonNull(later.version())) >= 0) {
            violations.accept(new Violation(
                    Rule.VERSION_ORDER,
                    later.key(),
                    "a client's later call has no higher version than its earlier one",
                    List.of(earlier, later)));
        }
    }
}
