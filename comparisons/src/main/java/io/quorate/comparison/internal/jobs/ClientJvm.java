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
    private static final String FAILED = "failed: ";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Client client;
    private final ChildJvm jvm;

    record Sample(double opsPerSecond) implements Cell.Sample {}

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

    Cell<Sample> cell(final Job job, final int lanes) {
        return new Cell<>(job.name(), client.title(), lanes, length -> {
            final String answer = jvm.ask(List.of(job.name(), Integer.toString(lanes), length.toString()), TIMEOUT)
                    .get(0);
            if (answer.startsWith(FAILED)) {
                throw new Cell.Failed(answer);
            }
            return new Sample(Double.parseDouble(answer));
        });
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }

    /** The child's side. A request has a job, the number of lanes, and a duration. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        final Client client = Client.valueOf(System.getProperty(CLIENT));
        final JobInputs inputs = new JobInputs(Integer.getInteger(KEYS), client);
        try (Store store = client.connect(System.getProperty(ADDRESS))) {
            inputs.preload(store, Preload.valueOf(System.getProperty(PRELOAD)));
            ChildJvm.serve(request -> List.of(measure(store, inputs, request)));
        }
    }

    private static String measure(final Store store, final JobInputs inputs, final List<String> request)
            throws InterruptedException {
        try {
            return Double.toString(Lanes.measure(
                    Job.valueOf(request.get(0)),
                    store,
                    inputs,
                    Integer.parseInt(request.get(1)),
                    Duration.parse(request.get(2))));
        } catch (final IllegalStateException e) {
            return FAILED + String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
        }
    }
}
