package io.quorate.transport.grpc;

import io.quorate.bench.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A JVM for the nodes of comparisons, with this JVM's class path. Its program is {@link NodesHost}. */
final class NodesProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ChildJvm jvm;

    private NodesProcess(final ChildJvm jvm) {
        this.jvm = jvm;
    }

    static NodesProcess start() throws IOException {
        return new NodesProcess(ChildJvm.start(
                List.of("-Xms768m", "-Xmx768m"), System.getProperty("java.class.path"), NodesHost.class));
    }

    List<String> ask(final NodesHost.Request request, final String... arguments)
            throws IOException, InterruptedException {
        final List<String> words = new ArrayList<>(List.of(request.name()));
        words.addAll(List.of(arguments));
        return jvm.ask(words, TIMEOUT);
    }

    /** Collects the garbage, and returns the bytes of heap that are left in use. */
    long liveHeapBytes() throws IOException, InterruptedException {
        return Long.parseLong(ask(NodesHost.Request.HEAP).get(0));
    }

    /** Processor time that all its clusters have used so far. */
    long cpuNs() {
        return jvm.cpuNs();
    }

    boolean isAlive() {
        return jvm.isAlive();
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }
}
