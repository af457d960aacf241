package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.restore.NodeScan;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.RedisServers;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.Replication;
import io.quorate.error.QuorateException;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the live keys with a prefix, each once, on nodes or on Redis replicas. It ends normally only if it has found all. */
final class Listing implements NodeScan.Visitor {
    /** Each may bring a value of 1 MiB from each replica. */
    static final int GETS_IN_FLIGHT = 32;

    private static final Duration SHORTEST_PAGE_TIMEOUT = Duration.ofSeconds(5);

    /** A scan of Redis starts over after a failure. If every new start counted as progress, it could go on for ever. */
    private static final int MAX_REDIS_RESTARTS = 3;

    /** So many keys of the other kind are looked up once the listing has found something. Until then, all are: most may be dead. */
    private static final int MAX_OF_OTHER_KIND = 16;

    private interface Pass {
        void run() throws IOException, InterruptedException;
    }

    private final QuorateClient client;
    private final byte[] prefix;
    private final Set<Item.Kind> kinds;
    private final Pace pace;
    private final Consumer<Item> sink;
    private final Pipeline gets = new Pipeline(GETS_IN_FLIGHT);
    private int lookedUpOfOtherKind;
    private boolean hasOtherKind;
    private boolean hasFound;
    private boolean hasProgressed = true;

    private int redisRestarts;

    Listing(
            final QuorateClient client,
            final byte[] prefix,
            final Set<Item.Kind> kinds,
            final Pace pace,
            final Consumer<Item> sink) {
        this.client = client;
        this.prefix = prefix;
        this.kinds = kinds;
        this.pace = pace;
        this.sink = sink;
    }

    void run(final ClientOptions options) throws InterruptedException {
        final Replication replication = client.replication();
        try {
            if (options.reach().transportKind() == TransportKind.REDIS) {
                final RedisServers servers = options.reach().redisServers();
                final Set<String> seen = new HashSet<>();
                repeat(() ->
                        servers.scan(members(), replication, (name, mayHaveValue) -> onName(name, mayHaveValue, seen)));
            } else {
                final Duration timeout = Collections.max(List.of(options.timeout(), SHORTEST_PAGE_TIMEOUT));
                try (NodeScan scan = new NodeScan(
                        MemberFinder.beside(client, options.reach().grpcTransport(), timeout),
                        replication.ring().hash(),
                        replication.writeQuorum())) {
                    repeat(() -> scan.resume(this));
                }
            }
            gets.finishAll();
        } catch (final IOException | QuorateException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the output is not complete: " + e.getMessage() + "; fix that, then run the same command again",
                    e);
        }
    }

    private List<NodeDescriptor> members() {
        return NodeStatuses.reachable(TargetCluster.membersOf(client));
    }

    private void repeat(final Pass pass) throws IOException, InterruptedException {
        long endNs = 0;
        while (true) {
            try {
                pass.run();
                return;
            } catch (final IOException e) {
                if (hasProgressed) {
                    pace.say("retrying: " + e.getMessage());
                    endNs = System.nanoTime() + Pipeline.RETRY_NS;
                    hasProgressed = false;
                } else if (System.nanoTime() - endNs > 0) {
                    throw e;
                }
            }
            TimeUnit.NANOSECONDS.sleep(Pipeline.PAUSE_NS);
        }
    }

    private void onName(final byte[] name, final boolean mayHaveValue, final Set<String> seen) {
        if (AtomicNames.isPromise(name)) {
            return;
        }
        pace.step();
        if (!hasProgressed && redisRestarts < MAX_REDIS_RESTARTS) {
            redisRestarts++;
            hasProgressed = true;
        }
        final Item.Kind kind = AtomicNames.isState(name) ? Item.Kind.ATOMIC : Item.Kind.PLAIN;
        final byte[] key = kind == Item.Kind.ATOMIC ? AtomicNames.keyOf(name) : name;
        if (mayHaveValue && isWanted(kind, key) && seen.add(new String(name, StandardCharsets.ISO_8859_1))) {
            get(kind, key);
        }
    }

    @Override
    public void onValue(final PeerEntry record) {
        advance();
        if (isWanted(Item.Kind.PLAIN, record.key())) {
            onFound(new Item(
                    Item.Kind.PLAIN,
                    record.key(),
                    record.value(),
                    new Version(record.timestamp(), record.writerId()),
                    null));
        }
    }

    @Override
    public void onAtomicKey(final byte[] key) {
        advance();
        if (isWanted(Item.Kind.ATOMIC, key)) {
            get(Item.Kind.ATOMIC, key);
        }
    }

    @Override
    public void onDeadKey() {
        advance();
    }

    private void advance() {
        hasProgressed = true;
        pace.step();
    }

    private boolean isWanted(final Item.Kind kind, final byte[] key) {
        final boolean hasPrefix = hasPrefix(key, prefix);
        if (hasPrefix
                && !kinds.contains(kind)
                && !hasOtherKind
                && (!hasFound || lookedUpOfOtherKind < MAX_OF_OTHER_KIND)) {
            lookedUpOfOtherKind++;
            // A replica has listed the key, so it counts unless a quorum calls it absent.
            gets.start(
                    () -> Hints.exists(client, kind, key).exceptionally(error -> true),
                    exists -> hasOtherKind |= exists);
        }
        return hasPrefix && kinds.contains(kind);
    }

    static boolean hasPrefix(final byte[] key, final byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** After a run that has found nothing: a remark to append, or an empty text. */
    String hint() {
        final String onKind = hintOnKind();
        return onKind.isEmpty() ? Hints.onPrefix(new String(prefix, StandardCharsets.UTF_8)) : onKind;
    }

    boolean hasOtherKind() {
        return hasOtherKind;
    }

    /** Empty unless keys of the other kind have the prefix. */
    String hintOnKind() {
        if (hasOtherKind) {
            return kinds.contains(Item.Kind.PLAIN)
                    ? "; but there are such atomic keys: add --atomic"
                    : "; but there are such plain keys: leave out --atomic";
        }
        return "";
    }

    private void get(final Item.Kind kind, final byte[] key) {
        if (kind == Item.Kind.ATOMIC) {
            gets.start(() -> client.atomic().async().get(key), found -> onFound(Item.of(key, found)));
        } else {
            gets.start(() -> client.async().get(key), found -> onFound(Item.of(key, found)));
        }
    }

    private void onFound(final @Nullable Item item) {
        if (item != null && !item.isQueue()) {
            hasFound = true;
            sink.accept(item);
        }
    }
}
