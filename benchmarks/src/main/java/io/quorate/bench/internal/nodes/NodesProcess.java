package io.quorate.bench.internal.nodes;

import io.quorate.bench.internal.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A JVM for the nodes of comparisons, with this JVM's class path. Its program is {@link NodesHost}. */
public final class NodesProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ChildJvm jvm;

    private NodesProcess(final ChildJvm jvm) {
        this.jvm = jvm;
    }

    public static NodesProcess start() throws IOException {
        return new NodesProcess(ChildJvm.start(
                List.of("-Xms768m", "-Xmx768m"), System.getProperty("java.class.path"), NodesHost.class));
    }

    public List<String> ask(final NodesHost.Request request, final String... arguments)
            throws IOException, InterruptedException {
        final List<String> words = new ArrayList<>(List.of(request.name()));
        words.addAll(List.of(arguments));
        return jvm.ask(words, TIMEOUT);
    }

    /** Processor time that all its clusters have used so far. */
    public long cpuNs() {
        return jvm.cpuNs();
    }

    public boolean isAlive() {
        return jvm.isAlive();
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }
}
