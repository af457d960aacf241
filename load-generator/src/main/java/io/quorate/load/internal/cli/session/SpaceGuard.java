package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.workload.ChangedKeys;
import io.quorate.load.internal.workload.Footprint;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps a load from filling a server that holds other keys, which it would then evict, or whose writes it would refuse.
 *
 * <p><b>Threads.</b> One, before the first write. <b>Errors.</b> {@link CommandFailure} if the load must not start.
 */
public final class SpaceGuard {
    /** About what Redis and memory nodes need for a key beside its bytes. */
    private static final int BYTES_PER_KEY = 80;

    /** Allocators round sizes up. */
    private static final double ROUNDING = 1.125;

    /** What Redis 7 takes for a new connection, with its buffers for requests and replies. */
    private static final int BYTES_PER_CONNECTION = 38 << 10;

    /** Redis 7 makes a latency histogram at the first use of each command. A server in use has those of gets and puts. */
    private static final int BYTES_PER_COMMAND = 24 << 10;

    /** The advised number of clients leaves this much of the space to their requests, and to errors of the estimate. */
    private static final double SPARE_SHARE = 0.25;

    /** New data below this part of the free space hardly lowers the in-flight cap, so it needs no exact estimate. */
    private static final int SMALL_SHARE = 8;

    private static final int SAMPLE = 1_000;
    private static final double MEGABYTE = 1e6;
    private static final Footprint NOTHING = new Footprint(0, 0);

    private final Target target;
    private final ServerWatch watch;
    private final long timeoutNs;
    private final BooleanSupplier isInterrupted;

    /** A read may take {@code timeoutNs}. */
    public SpaceGuard(
            final Target target, final ServerWatch watch, final long timeoutNs, final BooleanSupplier isInterrupted) {
        this.target = watch.bound(target);
        this.watch = watch;
        this.timeoutNs = timeoutNs;
        this.isInterrupted = isInterrupted;
    }

    /** Whether a load changes anything. */
    public static boolean writes(final Workload workload, final boolean isPreloaded) {
        return isPreloaded || workload.mix().writes();
    }

    /** Refuses a load of so many operations and clients if it does not fit by an estimate. Only the first client is connected. */
    public void check(final Workload workload, final boolean isPreloaded, final long operations, final int clients)
            throws InterruptedException {
        final List<ServerSpace> servers = watch.atStart().stream()
                .flatMap(state -> Stream.ofNullable(state.space())
                        .map(space -> new ServerSpace(
                                space.server(),
                                space.freeBytes() + state.reusableBytes(),
                                space.keyCount(),
                                space.share())))
                .toList();
        final double wanted = servers.isEmpty() || !writes(workload, isPreloaded)
                ? 0
                : spaceOf(Footprint.of(workload, isPreloaded, operations));
        final double copies = servers.stream().mapToDouble(ServerSpace::share).sum();
        final long keyCount = servers.stream().mapToLong(ServerSpace::keyCount).sum();
        final boolean mayAllBeOwn = keyCount != 0 && keyCount == Math.round(copies * workload.keyCount());
        if (!mayAllBeOwn
                && servers.stream()
                        .noneMatch(server ->
                                overflows(server, wanted * SMALL_SHARE) || (wanted > 0 && watch.hasEvicted(server)))) {
            admit(workload, servers, wanted, clients);
            return;
        }
        watch.allowLargeReads(mayAllBeOwn);
        // What the load overwrites frees its space. A sample cannot tell a few other keys from a part of the load's,
        // only from all of them.
        final Footprint present = present(workload);
        final boolean isCountExact = workload.replay() != null || present.keys() >= workload.keyCount();
        if (isCountExact && keyCount == Math.round(copies * present.keys())) {
            watch.stopGuarding();
            return;
        }
        watch.allowLargeReads(false);
        admit(workload, servers, wanted - spaceOf(present), clients);
    }

    private void admit(final Workload workload, final List<ServerSpace> servers, final double more, final int clients) {
        watch.expect(more, workload.mix().addsKeys());
        for (final ServerSpace server : servers) {
            if (overflows(server, more)) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        String.format(
                                Locale.ROOT,
                                "nothing was written, because the load needs about %,.1f MB more on %s, which has %,.1f MB free%s: make the load"
                                        + " smaller, %s",
                                more * server.share() / MEGABYTE,
                                server.server(),
                                server.freeBytes() / MEGABYTE,
                                server.keyCount() > 0
                                        ? String.format(Locale.ROOT, " and holds %,d keys", server.keyCount())
                                        : " for it and all other keys",
                                ServerWatch.adviceOn(server)));
            }
        }
        watch.atStart().stream()
                .filter(state -> state.accounting() == ServerState.Accounting.DATA_AND_BUFFERS)
                .flatMap(state -> Stream.ofNullable(state.space()))
                .filter(server -> clients > 1 && server.keyCount() != 0 && !watch.isFullCache(server))
                .forEach(server -> requireRoomForClients(
                        server, Math.max(0, more) * server.share() + commandBytes(workload), clients));
    }

    /** How many connections a client has to each server. */
    static int connectionsOf(final Target client) {
        final String told = client.facts().getOrDefault("connections", "");
        return told.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(told) : 1;
    }

    private static long commandBytes(final Workload workload) {
        return BYTES_PER_COMMAND
                * EnumSet.complementOf(EnumSet.of(OperationType.GET, OperationType.PUT)).stream()
                        .filter(workload.mix()::includes)
                        .count();
    }

    private void requireRoomForClients(final ServerSpace server, final double newBytes, final int clients) {
        final double left = Math.max(0, server.freeBytes() - newBytes);
        final double further = left / connectionsOf(target) / BYTES_PER_CONNECTION / watch.generators();
        if (clients - 1 > further) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    String.format(
                            Locale.ROOT,
                            "nothing was written, because the connections of --clients=%d could fill %s, which has %,.1f MB free for them: use at most %d, %s",
                            clients,
                            server.server(),
                            left / MEGABYTE,
                            1 + (long) (further * (1 - SPARE_SHARE)),
                            ServerWatch.adviceOn(server)));
        }
    }

    private static double spaceOf(final Footprint data) {
        return data.bytes() * ROUNDING + data.keys() * BYTES_PER_KEY;
    }

    private static boolean overflows(final ServerSpace server, final double bytes) {
        return server.keyCount() != 0 && bytes * server.share() > server.freeBytes();
    }

    private Footprint present(final Workload workload) throws InterruptedException {
        final ForeignValues values = new ForeignValues(
                target, timeoutNs, true, (key, value) -> true, () -> WriteGuard.throwIf(isInterrupted));
        final Replay replay = workload.replay();
        if (replay != null) {
            try (ChangedKeys keys = new ChangedKeys(replay, 0, 1)) {
                return values.find(keys::next) == null
                        ? new Footprint((double) values.foundCount(), (double) values.foundBytes())
                        : NOTHING;
            }
        }
        final double all = workload.keyCount();
        final int size = Math.min(SAMPLE, workload.keyCount());
        final Iterator<byte[]> keys = IntStream.range(0, size)
                .mapToObj(i -> workload.plainKey((int) (i * all / size)))
                .iterator();
        return values.find(() -> keys.hasNext() ? keys.next() : null) == null
                ? new Footprint(values.foundCount() * all / size, values.foundBytes() * all / size)
                : NOTHING;
    }
}
