package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Some nodes on one thread, with a clock that goes on when nothing else happens. */
abstract class SyncedNodes {
    static final List<NodeDescriptor> MEMBERS =
            List.of(NodeDescriptor.of("a:1"), NodeDescriptor.of("b:1"), NodeDescriptor.of("c:1"));
    static final long SECOND_NS = 1_000_000_000;
    static final long HOUR_NS = 3_600 * SECOND_NS;
    /** Fixed, because the default depends on the machine's processors. */
    static final long PULL_RATE = 16L << 20;

    static final SyncOptions OPTIONS = new SyncOptions(0, PULL_RATE, SyncOptions.NEVER);

    record Event(long atNs, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(final Event other) {
            return atNs != other.atNs ? Long.compare(atNs, other.atNs) : Long.compare(order, other.order);
        }
    }

    final PriorityQueue<Event> events = new PriorityQueue<>();
    final TestEnv env = new TestEnv(1);
    final @Nullable StorageNode[] nodes = new StorageNode[5];
    final Disk[] disks = new Disk[5];
    final StoreSync[] syncs = new StoreSync[5];
    List<NodeDescriptor> members = MEMBERS;
    RingConfig placement = RingConfig.DEFAULT;
    long epoch = 1;
    long uncheckedEpoch;
    long tombstoneGraceMs = NodeConfig.KEEP_TOMBSTONES;
    /** What nodes start with, if members have changed. */
    @Nullable
    RingState present;

    /** The history in the ring's source; null if the members are fixed. */
    @Nullable
    Source source;

    final List<String> advice = new ArrayList<>();

    long nowNs;
    long order;
    int callCount;
    int pulledCount;
    Predicate<PeerCall> fails = call -> false;

    static long timestamp(final long afterMs) {
        return HybridLogicalClock.of(TestEnv.START_WALL_MS + afterMs, 0);
    }

    void delete(final int number, final String key, final long timestamp) {
        codeOf(
                number,
                new NodeRequest()
                        .begin(ReplicaRequest.STORE)
                        .flags(ReplicaRequest.FLAG_TOMBSTONE)
                        .version(timestamp, 1)
                        .key(bytes(key)));
    }

    int keyCount(final int number) {
        final int[] count = new int[1];
        node(number).scan(new byte[0], new byte[0], 1_000_000, false, (key, entry) -> ++count[0] > 0);
        return count[0];
    }

    void follow(final RingState ring, final int... numbers) {
        for (final int number : numbers) {
            node(number).updateRing(ring.reportedBy(members.get(number).name()));
        }
    }

    List<String> obstacles(final RingState changing) {
        final Map<String, RingState> served = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            served.put(members.get(i).name(), node(i).ringState());
        }
        return MemberChange.waitsFor(changing, served, false);
    }

    void useFiveReplicas() {
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        members.add(NodeDescriptor.of("e:1"));
        placement = new RingConfig(RingConfig.DEFAULT.hash(), RingConfig.DEFAULT.vnodesPerWeight(), members.size());
    }

    /** A new store of the last member acknowledges a write together with two others, and is lost. Returns the store that it had before. */
    Disk replaceTheLastWhileTheFirstIsAway() {
        if (nodes[0] == null) {
            startAll();
            run(SECOND_NS);
        }
        final Disk before = disks[4];
        stop(0, 4);
        start(4, OPTIONS);
        run(10 * SECOND_NS);
        assertEquals(Standing.VOTES, node(4).standing(), roster(4).progress());
        for (int i = 2; i < 5; i++) {
            store(i, "key", 1);
        }
        stop(4);
        return before;
    }

    void bringBack(final Disk disk) {
        disks[4] = disk;
        startAgain(4);
    }

    void stop(final int... numbers) {
        for (final int number : numbers) {
            nodes[number] = null;
        }
    }

    /** Starts a node with what it had, once more. */
    void startAgain(final int number) {
        disks[number].boots++;
        restart(number);
    }

    /** Stops all nodes, and leaves their stores as release 2 has written them: without a history. */
    void stopAndForgetHistories() {
        for (int number = 0; number < members.size(); number++) {
            stop(number);
            disks[number].remember(StoreHistory.FACT, null);
        }
    }

    StoreRecord ownStore(final int number) {
        return roster(number).stores().stream()
                .filter(store -> store.member().equals(members.get(number).name()))
                .findFirst()
                .orElseThrow();
    }

    void startAll() {
        for (int i = 0; i < members.size(); i++) {
            start(i, OPTIONS);
        }
    }

    /** Starts a node with an empty store. */
    void start(final int number, final SyncOptions options) {
        disks[number] = new Disk(new MemoryEngine(env));
        start(number, disks[number], options);
    }

    /** Starts a node with what it had. */
    void restart(final int number) {
        start(number, disks[number], OPTIONS);
    }

    void start(final int number, final Disk disk, final SyncOptions options) {
        final NodeConfig config = NodeConfig.of(members.get(number).name(), members)
                .withEpoch(epoch)
                .withUncheckedEpoch(uncheckedEpoch)
                .withPlacement(placement, false)
                .withTombstoneGraceMs(tombstoneGraceMs);
        final StorageNode started =
                new StorageNode(present == null ? config : config.withRing(present), disk.engine(), env);
        nodes[number] = started;
        final StoreSync sync = new StoreSync(started, new Peers(number), options, env, source);
        syncs[number] = sync;
        sync.onAdvice(advice::add);
        sync.start();
    }

    StorageNode node(final int number) {
        return Objects.requireNonNull(nodes[number]);
    }

    Roster roster(final int number) {
        return Objects.requireNonNull(node(number).ringState().roster());
    }

    List<Standing> standings() {
        final List<Standing> standings = new ArrayList<>();
        for (int i = 0; i < MEMBERS.size(); i++) {
            standings.add(node(i).standing());
        }
        return standings;
    }

    void store(final int number, final String key, final long timestamp) {
        codeOf(
                number,
                new NodeRequest()
                        .begin(ReplicaRequest.STORE)
                        .version(timestamp, 1)
                        .keyAndValue(bytes(key), bytes("value")));
    }

    int codeOf(final int number, final ReplicaRequest request) {
        return new Caller(node(number)).call(request).code;
    }

    static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Nodes compare every minute, so days are too slow to run event by event. They sleep for most of each hour instead. */
    void run(final long forNs) {
        final long untilNs = nowNs + forNs;
        while (untilNs - nowNs > HOUR_NS + 150 * SECOND_NS) {
            runUntil(nowNs + 30 * SECOND_NS);
            nowNs += HOUR_NS;
        }
        runUntil(untilNs);
    }

    private void runUntil(final long untilNs) {
        while (!events.isEmpty() && events.element().atNs() <= untilNs) {
            final Event next = events.remove();
            nowNs = Math.max(nowNs, next.atNs());
            env.setNowNs(nowNs);
            next.action().run();
        }
        nowNs = untilNs;
        env.setNowNs(nowNs);
    }

    /** Answers at once. */
    static final class Source implements HistorySource {
        HistoryRecord record = HistoryRecord.EMPTY;
        boolean isReadOnly;

        @Override
        public HistoryRecord latest() {
            return record;
        }

        @Override
        public void remember(final HistoryRecord more, final Runnable tried) {
            record = isReadOnly ? record : record.merge(more);
            tried.run();
        }

        @Override
        public String location() {
            return "the record";
        }
    }

    final class Peers implements PeerNetwork {
        final @Nullable StorageNode self;
        final int number;

        Peers(final int number) {
            this.number = number;
            this.self = nodes[number];
        }

        @Override
        public void after(final long delayNs, final Runnable action) {
            events.add(new Event(nowNs + delayNs, order++, () -> {
                if (nodes[number] == self) {
                    try {
                        action.run();
                    } catch (final UncheckedIOException e) {
                        // Logged by the real network.
                    }
                }
            }));
        }

        @Override
        public void call(final String member, final PeerCall call, final Callback callback) {
            assertTrue(++callCount < 100_000, "calls without end");
            final boolean isLost = fails.test(call);
            after(1_000_000, () -> {
                for (int i = 0; i < members.size() && !isLost; i++) {
                    final StorageNode other = nodes[i];
                    if (members.get(i).name().equals(member) && other != null) {

                        final PeerAnswer answer;
                        try {
                            answer = Nodes.partsOf(other).answer(call);
                        } catch (final UncheckedIOException | IllegalStateException e) {
                            break;
                        }
                        pulledCount += answer.result() instanceof PeerResult.Records records
                                ? records.entries().size()
                                : 0;
                        callback.onAnswer(answer);
                        return;
                    }
                }
                callback.onFailure("is down");
            });
        }
    }

    /** A store that outlives its node. It counts its starts by hand, and its disk may be full. */
    static final class Disk implements StoreFacts {
        final StorageEngine keys;
        final StoreFacts facts;
        long boots = 1;
        boolean isFull;

        @Nullable
        HashTree tree;

        int scanCount;
        long damagedTimestamp = -1;
        /** Scans fail at the records with these timestamps. */
        LongPredicate isUnreadable = timestamp -> false;

        Disk(final StorageEngine keys) {
            this.keys = keys;
            this.facts = keys.facts();
        }

        StorageEngine engine() {
            return (StorageEngine) Proxy.newProxyInstance(
                    StorageEngine.class.getClassLoader(),
                    new Class<?>[] {StorageEngine.class},
                    (proxy, method, args) -> {
                        if (method.getName().equals("store")
                                && ((ReplicaRequest) args[0]).timestamp() == damagedTimestamp) {
                            ((NodeReply) args[1])
                                    .fail(ReplicaListener.REFUSED, ReplicaListener.CODE_NODE_FAULT, "damaged");
                            return null;
                        }
                        scanCount += method.getName().equals("scan") ? 1 : 0;
                        return switch (method.getName()) {
                            case "facts" -> this;
                            case "hashTree" -> tree;
                            case "scan" -> scan(args);
                            default -> method.invoke(keys, args);
                        };
                    });
        }

        byte @Nullable [] scan(final Object[] args) {
            return keys.scan((byte[]) args[0], (byte[]) args[1], (int) args[2], (boolean) args[3], (key, entry) -> {
                if (isUnreadable.test(entry.timestamp())) {
                    throw new IllegalStateException("the record is damaged");
                }
                return ((StorageEngine.Visitor) args[4]).visit(key, entry);
            });
        }

        /** Gives it a tree of what it holds now. */
        void plantTree() {
            final HashTree planted = new HashTree();
            keys.scan(new byte[0], new byte[0], Integer.MAX_VALUE, false, planted.adder(RingConfig.DEFAULT.hash()));
            tree = planted;
        }

        @Override
        public long bootCount() {
            return boots;
        }

        @Override
        public @Nullable String recall(final String name) {
            return facts.recall(name);
        }

        @Override
        public void remember(final String name, final @Nullable String value) {
            if (isFull) {
                throw new UncheckedIOException(new IOException("the disk is full"));
            }
            facts.remember(name, value);
        }
    }
}
