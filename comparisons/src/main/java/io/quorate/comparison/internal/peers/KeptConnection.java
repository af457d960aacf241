package io.quorate.comparison.internal.peers;

import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the one plugin on the class path of {@link RepeatedRuns}, and keeps its client connected from run to run.
 * Hazelcast's needs seconds to connect, and would be at a disadvantage in a short run. All runs of a JVM name the same
 * target, and the first has the most operations in flight.
 *
 * <p><b>Threads.</b> One.
 */
public final class KeptConnection implements TargetProvider {

    /** Static, because each run makes new providers. */
    private static @Nullable Kept kept;

    private final TargetProvider plugin = ServiceLoader.load(TargetProvider.class).stream()
            .filter(provider -> provider.type() != KeptConnection.class)
            .findFirst()
            .orElseThrow()
            .get();

    /** For the service loader. */
    public KeptConnection() {}

    @Override
    public List<String> schemes() {
        return plugin.schemes();
    }

    @Override
    public String description() {
        return plugin.description();
    }

    @Override
    public OptionalInt defaultPort() {
        return plugin.defaultPort();
    }

    @Override
    public List<TargetOption> options() {
        return plugin.options();
    }

    @Override
    public Target create(final TargetConfig config) {
        return kept != null ? kept : new Kept(plugin.create(config));
    }

    private static void keep(final Kept connected) {
        kept = connected;
    }

    /** A call that serves one run after the other. A target may remember its calls, and with them their whole run. */
    private static final class KeptCall implements Target.Completion {

        private final Target.Call call;
        private volatile Target.Completion completion;

        KeptCall(final Target target, final Target.Completion completion) {
            this.completion = completion;
            this.call = target.newCall(this);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            completion.onValue(source, offset, length);
        }

        @Override
        public void onVersion(final long timestamp, final long writerId, final boolean hidden) {
            completion.onVersion(timestamp, writerId, hidden);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            completion.onDone(outcome, message);
        }
    }

    private static final class Kept implements Target {

        private final Target target;
        private final List<KeptCall> calls = new ArrayList<>();
        private int usedCount;

        Kept(final Target target) {
            this.target = target;
        }

        @Override
        public void connect() throws TargetException, InterruptedException {
            if (kept == null) {
                target.connect();
                keep(this);
            }
        }

        @Override
        public Capabilities capabilities() {
            return target.capabilities();
        }

        @Override
        public Promise promise() {
            return target.promise();
        }

        @Override
        public Map<String, String> facts() {
            return target.facts();
        }

        @Override
        public synchronized Call newCall(final Completion completion) {
            if (usedCount == calls.size()) {
                calls.add(new KeptCall(target, completion));
            }
            final KeptCall next = calls.get(usedCount++);
            next.completion = completion;
            return next.call;
        }

        @Override
        public synchronized void close() {
            // A run waits for all its operations, which have deadlines.
            usedCount = 0;
            if (!equals(kept)) {
                target.close();
            }
        }
    }
}
