package io.quorate.load.internal.cli.load;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Compares values with what a load wrote, byte for byte. */
final class LoadedValues implements KeyReader.Judge {

    private static final int MAX_SHOWN = 20;

    private final Workload workload;
    private final PlannedOperation expected;
    private final ValueStamp stamp = new ValueStamp();
    private final List<String> problems = new ArrayList<>();
    private final int trustedBelow;
    private int lost;
    private int lostOfTrusted;
    private int wrong;

    /** The keys below {@code trustedBelow} were not written now, but by the word of the checkpoint. */
    LoadedValues(final Workload workload, final int trustedBelow) {
        this.trustedBelow = trustedBelow;
        this.workload = workload;
        this.expected = workload.newOperation();
    }

    @Override
    public synchronized void found(
            final int keyIndex, final byte[] key, final ByteBuffer source, final int offset, final int length) {
        workload.planPreload(keyIndex, expected);
        if (!ByteBuffer.wrap(expected.value(), 0, expected.valueLength()).equals(source.slice(offset, length))) {
            // A run may have replaced the value since. The key is loaded all the same.
            wrong++;
            tell(key, other(source, offset, length));
        }
    }

    private String other(final ByteBuffer source, final int offset, final int length) {
        if (!stamp.read(source, offset, length)) {
            return "holds " + Numbers.counted(length, "byte") + " that are damaged or that no load wrote";
        }
        return stamp.run() == workload.runNumber()
                ? "holds what a load with this seed wrote to key number " + stamp.keyIndex() + ", of "
                        + Numbers.counted(length, "byte")
                : "holds what run " + stamp.run() + " wrote to it, write " + stamp.writeId();
    }

    @Override
    public synchronized void absent(final int keyIndex, final byte[] key) {
        lost++;
        lostOfTrusted += keyIndex < trustedBelow ? 1 : 0;
        tell(key, "holds nothing");
    }

    private void tell(final byte[] key, final String problem) {
        if (problems.size() < MAX_SHOWN) {
            problems.add(new String(key, StandardCharsets.UTF_8) + " " + problem);
        }
    }

    synchronized LoadVerdict verdict(final boolean isPromised) {
        return isPromised
                ? LoadVerdict.CLEAN.with(Trouble.VIOLATIONS, (long) lost + wrong)
                : LoadVerdict.CLEAN
                        .with(Trouble.MISSING_KEYS, lostOfTrusted)
                        .with(Trouble.STALE_KEYS, (long) lost + wrong - lostOfTrusted)
                        .withGaps(List.of(new Gap("lost writes", "the target may return old values anyway")));
    }

    /** {@return the number of keys without a value} */
    synchronized int lost() {
        return lost;
    }

    /** {@return the number of keys with another value} */
    synchronized int wrong() {
        return wrong;
    }

    /** {@return one line for each of the first problems, and one for the rest} */
    synchronized List<String> lines() {
        final List<String> lines = new ArrayList<>(problems);
        final int more = lost + wrong - problems.size();
        if (more > 0) {
            lines.add(String.format(Locale.ROOT, "... and %,d more", more));
        }
        return lines;
    }
}
