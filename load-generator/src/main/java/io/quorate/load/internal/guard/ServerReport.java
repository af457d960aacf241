package io.quorate.load.internal.guard;

import io.quorate.load.internal.verdict.Remark;
import io.quorate.target.ServerState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tells the user what the servers signal: news at once, and everything at the end. <b>Threads.</b> Thread-safe. */
final class ServerReport {

    private final Consumer<String> warn;
    private final ServerLog log = new ServerLog();
    private final Set<String> silent = new TreeSet<>();
    private boolean isUnwatched;

    ServerReport(final Consumer<String> warn) {
        this.warn = warn;
    }

    synchronized void add(final ServerState state) {
        log.add(state).forEach(remark -> warn.accept(remark.text()));
    }

    synchronized void noteSilent(final Collection<String> servers) {
        silent.addAll(servers);
    }

    synchronized void noteUnwatched() {
        if (!isUnwatched) {
            isUnwatched = true;
            warn.accept(GuardRemarks.unwatched().text());
        }
    }

    synchronized boolean hasLostBefore(final String server) {
        return log.hasLostBefore(server);
    }

    synchronized boolean hasEvictedBefore(final String server) {
        return log.hasEvictedBefore(server);
    }

    synchronized boolean isHarmed(final String server, final boolean mayEvict) {
        return log.isHarmed(server, mayEvict);
    }

    synchronized List<Remark> remarks() {
        return Stream.of(
                        log.remarks().stream(),
                        silent.stream().map(GuardRemarks::silent),
                        Stream.ofNullable(isUnwatched ? GuardRemarks.unwatched() : null))
                .flatMap(part -> part)
                .toList();
    }

    synchronized List<Map<String, Object>> members() {
        return log.members();
    }
}
