package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Finds a rate limit that forgets requests: within its window, each must return more than those that had ended before it began. */
final class LimitCheck extends ExpiringCheck {
    // The highest number of each key's window, and since when it is known.
    private final long[] highest;
    private final long[] highestSince;

    private final LongAdder windows = new LongAdder();
    private final LongAdder judged = new LongAdder();

    LimitCheck(final Workload workload, final Consumer<CounterViolation> sink, final long nowNs) {
        super(OperationType.LIMIT, workload, sink, nowNs);
        this.highest = new long[workload.keyCount()];
        this.highestSince = new long[workload.keyCount()];
    }

    @Override
    public void onCounter(
            final PlannedOperation operation,
            final long began,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        final int key = operation.keyIndex();
        final long ended = timeOf(nowNs);
        answered.increment();
        synchronized (monitorOf(key)) {
            if (began > aliveFrom[key] && ended < aliveUntil[key]) {
                judgeWithinWindow(key, number, began, nowNs);
            }
            if (number == 1) {
                windows.increment();
                onCreated(key, ended);
                aliveFrom[key] = ended;
                aliveUntil[key] = began + shortestLifeNs;
                highest[key] = 1;
                highestSince[key] = ended;
            } else {
                onMet(key, number, began, nowNs);
            }
        }
    }

    private void judgeWithinWindow(final int key, final long number, final long began, final long nowNs) {
        judged.increment();
        final boolean isWrong =
                number == 1 || number == highest[key] || (number < highest[key] && began > highestSince[key]);
        if (isWrong) {
            findings.markUndone(key);
            findings.add(
                    CounterViolation.Kind.BACKWARDS,
                    key,
                    number,
                    "its window had reached " + highest[key] + ", and had not ended",
                    nowNs);
        }
        if (isWrong || number > highest[key]) {
            highest[key] = number;
            highestSince[key] = timeOf(nowNs);
        }
    }

    @Override
    public Map<String, Long> counts() {
        final Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("counted", answered.sum());
        counts.put("windows", windows.sum());
        counts.put("judged", judged.sum());
        return counts;
    }

    @Override
    List<Gap> ownGaps() {
        return judged.sum() > 0
                ? List.of()
                : List.of(new Gap("counts of limits", "no window of this load had a second request"));
    }
}
