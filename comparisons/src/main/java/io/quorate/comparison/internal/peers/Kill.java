package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.results.Row;
import io.quorate.testkit.contract.target.ServerProcess;
import java.io.IOException;
import java.util.List;

/**
 * What the kill of one server has cost a load.
 *
 * @param side the cluster
 * @param lostWrites acknowledged writes that were gone afterwards
 * @param failed operations that did not succeed
 * @param untilAllServedMs until every key is served: from the first failed get to the last, or the slowest success if that is longer. Some clients
 *     fail while a key has no server, and others wait. Failed writes do not count: single ones may hang until their timeout
 */
record Kill(String side, long lostWrites, long failed, double untilAllServedMs) {

    private static final double NS_PER_MS = 1e6;

    /** A second before the load ends. */
    private static final double RECOVERED_BY_NS = 10e9;

    /** Chooses a server of a cluster, and sees it back into service. */
    record Victim(Choice choice, Rejoin rejoin) {}

    interface Choice {
        ServerProcess choose() throws IOException;
    }

    interface Rejoin {
        void await(ServerProcess restarted) throws IOException, InterruptedException;
    }

    /** Each write has a key of its own, so none can hide the loss of another. */
    static Kill measure(final PeerClient client, final Victim victim) throws IOException, InterruptedException {
        final ServerProcess server = victim.choice().choose();
        final FinishedRun run = client.run(List.of(
                "--mix=get=50,insert=50",
                "--value-size=100",
                "--rate=2k",
                "--max-in-flight=128",
                "--warmup=3s",
                "--duration=8s",
                "--at=3500ms:kill -9 " + server.pid()));
        final Kill kill = of(client.peer().name(), run.json());
        System.out.println(kill);
        server.kill();
        server.restart();
        victim.rejoin().await(server);
        return kill;
    }

    /** Refuses a run that cannot tell all of it. */
    static Kill of(final String side, final Row run) throws IOException {
        final Row failover = run.row("failover");
        final Row lost = failover.row("lostWrites");
        final Row load = run.row("load");
        if (!lost.has("count")
                || lost.has("unread")
                || failover.rows("commands").get(0).has("problem")
                || load.number("unfinished") + load.number("unsent") > 0
                || failover.rows("outages").stream()
                        .anyMatch(outage -> ofGets(outage, "fromNs") + ofGets(outage, "forNs") > RECOVERED_BY_NS)) {
            throw new IOException(
                    side + " was not killed, did not recover in time, or was not read back: " + failover.members());
        }
        final double outagesNs = failover.rows("outages").stream()
                .mapToDouble(outage -> ofGets(outage, "forNs"))
                .sum();
        final double slowestNs = run.rows("operations").stream()
                .mapToDouble(type -> type.row("response").number("maxNs"))
                .max()
                .orElseThrow();
        return new Kill(
                side,
                (long) lost.number("count"),
                (long) load.number("failed"),
                Math.max(outagesNs, slowestNs) / NS_PER_MS);
    }

    private static double ofGets(final Row outage, final String name) {
        return outage.has("reads") && outage.row("reads").has(name)
                ? outage.row("reads").number(name)
                : 0;
    }
}
