package io.quorate.load.internal.check;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the values of keys after a load, using what its {@link RegisterCheck} saved.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Guarantee.</b> That of the check. Versions identify later writes by others.
 */
public final class ReadBack {

    private final Register register;
    private final Findings findings;
    private final byte[] lastKey;
    /** The present, in {@link Instants}. */
    private final LongSupplier now;

    private final ThreadLocal<Reading> readings = ThreadLocal.withInitial(Reading::new);

    ReadBack(final Register register, final Findings findings, final byte[] lastKey, final LongSupplier now) {
        this.register = register;
        this.findings = findings;
        this.lastKey = lastKey;
        this.now = now;
    }

    /**
     * Opens a saved check.
     *
     * @param file what {@link RegisterCheck#save} wrote
     * @throws IOException if there is no such file, or it is damaged; with a message for people
     */
    public static ReadBack open(final Path file) throws IOException {
        final RegisterFile.Saved saved = RegisterFile.read(file);
        final Findings findings = new Findings(saved.register(), ViolationSink.NONE);
        findings.loadBegan(saved.loadBegan());
        return new ReadBack(saved.register(), findings, saved.lastKey(), () -> Instants.LAST);
    }

    /** {@return the settings of the check} */
    public CheckSettings settings() {
        return register.settings();
    }

    /** {@return a copy of the key with the highest index} */
    public byte[] lastKey() {
        return lastKey.clone();
    }

    /**
     * Tells whether anything is expected of a key.
     *
     * @param keyIndex 0 to the number of keys, exclusive
     * @return whether a write to it is known to be in effect
     */
    public boolean isWritten(final int keyIndex) {
        return register.newest(keyIndex) != NewestWrites.NONE;
    }

    /**
     * Sets the version for the next call of {@link #found} or {@link #absent} on this thread. Without it, every value that this run did not
     * write counts as a violation.
     *
     * @param timestamp first half of the version
     * @param writerId second half of the version
     */
    public void version(final long timestamp, final long writerId) {
        readings.get().version(timestamp, writerId, false);
    }

    /**
     * A key has a value.
     *
     * @param keyIndex 0 to the number of keys, exclusive
     * @param source holds the value, during the call only
     * @param length how many bytes it has
     */
    public void found(
            final int keyIndex, final byte[] key, final ByteBuffer source, final int offset, final int length) {
        final Reading reading = readings.get();
        reading.take(null, source, offset, length);
        final long against = register.newest(keyIndex);
        judged(register.judgeValue(reading, keyIndex, against), reading, false, keyIndex, key, against);
    }

    /**
     * A key has no value.
     *
     * @param keyIndex 0 to the number of keys, exclusive
     */
    public void absent(final int keyIndex, final byte[] key) {
        final Reading reading = readings.get();
        final long against = register.newest(keyIndex);
        final boolean mayBeGone = register.mayHaveExpired(keyIndex, against, now.getAsLong());
        // A saved check records a TTL as a delete that is still pending.
        if (!mayBeGone && isWritten(keyIndex) && register.deletes().latestAcknowledgement(keyIndex) == Instants.NEVER) {
            register.excuse(against);
        }
        judged(
                mayBeGone ? null : register.judgeAbsence(reading, keyIndex, against),
                reading,
                true,
                keyIndex,
                key,
                against);
    }

    private void judged(
            final @Nullable ViolationKind kind,
            final Reading reading,
            final boolean isAbsent,
            final int keyIndex,
            final byte[] key,
            final long against) {
        reading.version(0, 0, false);
        findings.judged(
                kind, reading, isAbsent, Violation.NONE, keyIndex, key, against, Instants.NEVER, Instants.NEVER);
    }

    /** {@return the counts so far} */
    public CheckSummary summary() {
        return findings.summary();
    }

    /** {@return the first violations found, at most a thousand, with their evidence} */
    public List<Violation> violations() {
        return findings.violations();
    }
}
