package io.quorate.load.internal.check;

import io.quorate.validation.internal.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Collects the results of judged reads. Threads: thread-safe. */
final class Findings {

    private final Register register;
    private final Violations violations;
    private final Losses losses;
    private final Ages ages = new Ages();
    private final LongAdder reads = new LongAdder();
    private volatile long loadBegan = 1;

    Findings(final Register register, final ViolationSink sink) {
        this.register = register;
        this.violations = new Violations(sink);
        this.losses = new Losses(register.settings().keyCount());
    }

    /** Sets the time from which violations are dated. */
    void loadBegan(final long time) {
        loadBegan = time;
    }

    long loadBegan() {
        return loadBegan;
    }

    /**
     * A read has been judged.
     *
     * @param kind what is wrong, null for nothing
     * @param isAbsent whether it found nothing
     * @param operation its number, {@link Violation#NONE} for none
     * @param began an instant, {@link Instants#NEVER} if not known
     * @param ended an instant, {@link Instants#NEVER} if not known
     */
    void judged(
            final @Nullable ViolationKind kind,
            final Reading reading,
            final boolean isAbsent,
            final long operation,
            final int keyIndex,
            final byte[] key,
            final long against,
            final long began,
            final long ended) {
        reads.increment();
        if (kind == null) {
            return;
        }
        // A value of an earlier run also shows a loss: the key has lost even its preloaded value.
        final boolean isUndone =
                kind.isAgeOnly() || (kind == ViolationKind.PHANTOM && register.isOfAnotherRun(reading));
        if (isUndone && register.settings().promised()) {
            losses.add(keyIndex, against, isAbsent);
        }
        final long newer = NewestWrites.began(against);
        if (kind.isAgeOnly() && !register.settings().promised()) {
            final long acknowledged = reading.acknowledged();
            ages.add(
                    began == Instants.NEVER ? Violation.NONE : began - newer,
                    acknowledged == Instants.NONE ? Violation.NONE : newer - acknowledged);
        } else if (violations.count(kind)) {
            final boolean tells = !isAbsent && reading.isStamped();
            violations.keep(new Violation(
                    kind,
                    operation,
                    keyIndex,
                    text(key),
                    tells ? reading.stamp().run() : Violation.NONE,
                    tells ? reading.stamp().writeId() : Violation.NONE,
                    sinceLoad(reading.acknowledged()),
                    sinceLoad(newer),
                    sinceLoad(began),
                    sinceLoad(ended)));
        }
    }

    /** The keys of a trace may be any bytes. */
    private static String text(final byte[] key) {
        final String text = new String(key, StandardCharsets.ISO_8859_1);
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text : KeyText.withItsEnd(key);
    }

    private long sinceLoad(final long time) {
        return time == Instants.NONE || time == Instants.NEVER ? Violation.NONE : time - loadBegan;
    }

    List<Violation> violations() {
        return violations.kept();
    }

    LostWrites lostWrites() {
        return losses.sum();
    }

    CheckSummary summary() {
        final CheckSettings settings = register.settings();
        final long judged = reads.sum() - register.tooShort() - register.foreign() - register.otherLoadReads();
        return new CheckSummary(
                settings.mode(),
                settings.promised(),
                judged,
                violations.counts(),
                ages.staleness(judged),
                register.tooShort(),
                register.foreign(),
                register.overruns(),
                register.hiddenWrites(),
                register.overtaken(),
                register.versions().newestForeign(),
                register.excused(),
                register.otherLoadReads(),
                register.otherRun());
    }
}
