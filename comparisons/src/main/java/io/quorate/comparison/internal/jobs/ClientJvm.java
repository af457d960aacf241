package io.quorate.comparison.internal.jobs;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.rounds.Cell;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One client in a JVM of its own, with default options, so that no library runs code that was compiled for another. */
final class ClientJvm implements AutoCloseable {

    private static final String CLIENT = "quorate.bench.client";
    private static final String ADDRESS = "quorate.bench.address";
    private static final String KEYS = "quorate.bench.keys";
    private static final String PRELOAD = "quorate.bench.preload";

    private final Client client;
    private final ChildJvm jvm;

    /** The JVM writes its keys before it answers the first request. */
    ClientJvm(final Client client, final String address, final int keyCount, final Preload preload) throws IOException {
        this.client = client;
        this.jvm = ChildJvm.start(
                List.of(
                        "-D" + CLIENT + "=" + client,
                        "-D" + ADDRESS + "=" + address,
                        "-D" + KEYS + "=" + keyCount,
                        "-D" + PRELOAD + "=" + preload),
                System.getProperty("java.class.path"),
                ClientJvm.class);
    }

    Client client() {
        return client;
    }

    void awaitReady() throws IOException, InterruptedException {
        TimedCells.awaitReady(jvm);
    }

    Cell<TimedRate> cell(final Job job, final int lanes) {
        return TimedCells.cell(job.name(), client.title(), lanes, jvm);
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }

    /** The child's side. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        final Client client = Client.valueOf(System.getProperty(CLIENT));
        final JobInputs inputs = new JobInputs(Integer.getInteger(KEYS), client);
        try (BasicStore store = client.connect(System.getProperty(ADDRESS))) {
            inputs.preload(store, Preload.valueOf(System.getProperty(PRELOAD)));
            TimedCells.serve((job, lanes, length) -> measure(Job.valueOf(job), store, inputs, lanes, length));
        }
    }

    /** Gets by callbacks are not timed one by one, so they have no p99. */
    static TimedRate measure(
            final Job job, final BasicStore store, final JobInputs inputs, final int lanes, final Duration length)
            throws InterruptedException {
        return job == Job.CALLBACK_GET
                ? new TimedRate(Lanes.measureCallbacks((Store) store, inputs, lanes, length), Double.NaN)
                : TimedRate.of(lanes, length, lane -> inputs.run(job, store, lane, lanes));
    }
}
