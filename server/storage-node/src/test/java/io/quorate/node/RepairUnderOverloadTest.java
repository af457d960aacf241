package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster of one node, in virtual time. */
class RepairUnderOverloadTest {
    @ParameterizedTest
    @CsvSource({"0, 60", "30, 120", "9999, 660"})
    void shouldPostponeTheRepairWithinBoundsWhenTheNodeIsOverloaded(final int overloadS, final int repairedAtS) {
        final Machine machine = new Machine();
        try (StorageNode node = new StorageNode(
                NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), new MemoryEngine(machine), machine)) {
            final SyncOptions daily =
                    new SyncOptions(0, 1 << 20, SyncOptions.NEVER).withUpkeep(0, TimeUnit.DAYS.toNanos(1));
            final StoreSync sync = new StoreSync(node, machine, daily, machine, null);
            sync.start();
            machine.runUntil(0);

            int second = 0;
            while (Nodes.partsOf(node).repair(null).endedCount() == 0 && second < 1_000) {
                if (second < overloadS) {
                    Nodes.partsOf(node).noteOverload();
                }
                machine.runUntil(TimeUnit.SECONDS.toNanos(++second));
            }

            assertEquals(repairedAtS, second);
        }
    }

    private static final class Machine implements Env, PeerNetwork {
        private record Task(long atNs, Runnable action) {}

        private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::atNs));
        private long nowNs;

        void runUntil(final long untilNs) {
            while (!tasks.isEmpty() && tasks.element().atNs() <= untilNs) {
                nowNs = tasks.element().atNs();
                tasks.remove().action().run();
            }
            nowNs = untilNs;
        }

        @Override
        public void after(final long delayNs, final Runnable action) {
            tasks.add(new Task(nowNs + delayNs, action));
        }

        @Override
        public void call(final String member, final PeerCall call, final Callback callback) {
            throw new AssertionError("there is no peer " + member);
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long wallMs() {
            return 1_750_000_000_000L + TimeUnit.NANOSECONDS.toMillis(nowNs);
        }

        @Override
        public long random() {
            return 1;
        }

        @Override
        public void wakeAt(final long atNs) {}

        @Override
        public void start(final Runnable onWake) {}

        @Override
        public void close() {}
    }
}
