package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.check.LostWrites;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.counter.CounterViolation;
import io.quorate.load.internal.counter.CreateCheck;
import io.quorate.load.internal.counter.DocumentCheck;
import io.quorate.load.internal.counter.UpdateCheck;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.ViolationLog;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Eviction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The documents of a run whose mix has some: checked during the load, and read back after it. */
final class RunDocuments {

    private final LoadSession session;
    private final Workload workload;
    private final boolean isChecked;
    private final @Nullable UpdateCheck updates;
    private final @Nullable CreateCheck creates;

    /** That of creates also chooses their keys, so it runs even where it may not judge. */
    private final List<DocumentCheck> checks = new ArrayList<>();

    private final List<Gap> unread = new ArrayList<>();

    RunDocuments(final LoadSession session, final Workload workload, final CheckMode mode, final ViolationLog log) {
        this.session = session;
        this.workload = workload;
        this.isChecked = mode != CheckMode.OFF && session.target().eviction() != Eviction.ANY;
        final Consumer<CounterViolation> sink = isChecked ? log::acceptOfCounter : violation -> {};
        this.updates = isChecked && workload.mix().hasPlainKeys()
                ? new UpdateCheck(workload, mode, session.target().promise(), sink)
                : null;
        this.creates = workload.mix().includes(OperationType.CREATE) ? new CreateCheck(workload, sink) : null;
        if (updates != null) {
            checks.add(updates);
        }
        if (creates != null) {
            checks.add(creates);
        }
    }

    void preloaded() {
        if (updates != null) {
            updates.preloaded();
        }
    }

    OperationCheck beside(final OperationCheck others) {
        OperationCheck all = others;
        for (final DocumentCheck check : checks) {
            all = check.beside(all);
        }
        return all;
    }

    void loadBegins(final long nowNs) {
        checks.forEach(check -> check.findings().loadBegins(nowNs));
    }

    boolean isChecked() {
        return isChecked;
    }

    long violations() {
        return isChecked
                ? checks.stream().mapToLong(check -> check.findings().count()).sum()
                : 0;
    }

    /** The created keys that have lost their document, and the documents that have lost an update. */
    LostWrites lost() {
        return new LostWrites(undoneOf(creates), undoneOf(updates), 0);
    }

    private int undoneOf(final @Nullable DocumentCheck check) {
        return isChecked && check != null ? check.findings().undone() : 0;
    }

    /** Reads what the load has written, and judges it. Once, after the load. Adds the results to the report and to the lines. */
    void finish(final Map<String, Object> sections, final List<String> lines) throws InterruptedException {
        for (final DocumentCheck check : checks) {
            if (isChecked) {
                readBack(check);
                final Map<String, Long> counts = check.finish();
                sections.put(check.name(), CounterText.withFindings(counts, check.findings()));
                lines.addAll(CounterText.checkLines(check, counts));
            } else {
                // quorate clean needs the number of keys.
                sections.put(check.name(), check.finish());
            }
        }
    }

    private void readBack(final DocumentCheck check) throws InterruptedException {
        final KeyReader reader = session.keyReader(workload, judgedBy(check)).named(check::keyOf);
        final String problem = LossCount.readWithinLimit(session, reader, check.keyCount(), check::isWritten, "");
        if (problem != null) {
            unread.add(new Gap(check.name() + " that were not read back", problem));
        }
    }

    private static KeyReader.Judge judgedBy(final DocumentCheck check) {
        return new KeyReader.Judge() {
            @Override
            public void found(
                    final int keyIndex, final byte[] key, final ByteBuffer source, final int offset, final int length) {
                check.onReadBack(keyIndex, source, offset, length);
            }

            @Override
            public void absent(final int keyIndex, final byte[] key) {
                check.onReadBack(keyIndex, ByteBuffer.allocate(0), 0, 0);
            }
        };
    }

    /** What a check that is not off has left out. */
    List<Gap> gaps() {
        if (!isChecked) {
            return List.of(new Gap("documents", "the target may evict them"));
        }
        final List<Gap> gaps = new ArrayList<>(unread);
        checks.forEach(check -> gaps.addAll(check.gaps()));
        return gaps;
    }
}
