package io.quorate.load.internal.slo;

import io.quorate.load.internal.workload.OperationType;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.PackedHistogram;

/** What objectives need of a load that has ended. It takes kilobytes, where the load's recorder takes tens of megabytes. */
final class FinishedLoad implements Observed {

    private record OfType(Histogram answered, long unanswered, long answeredInWindow) {}

    private final List<OfType> byType;
    private final double seconds;

    FinishedLoad(final Observed load) {
        this.byType = Arrays.stream(OperationType.values())
                .map(type ->
                        new OfType(packed(load.answered(type)), load.unanswered(type), load.answeredInWindow(type)))
                .toList();
        this.seconds = load.seconds();
    }

    private static Histogram packed(final Histogram times) {
        final Histogram packed = new PackedHistogram(times);
        packed.add(times);
        return packed;
    }

    @SuppressWarnings("EnumOrdinal") // the list is made from the values
    private OfType of(final OperationType type) {
        return byType.get(type.ordinal());
    }

    @Override
    public Histogram answered(final OperationType type) {
        return of(type).answered();
    }

    @Override
    public long unanswered(final OperationType type) {
        return of(type).unanswered();
    }

    @Override
    public long answeredInWindow(final OperationType type) {
        return of(type).answeredInWindow();
    }

    @Override
    public double seconds() {
        return seconds;
    }
}
