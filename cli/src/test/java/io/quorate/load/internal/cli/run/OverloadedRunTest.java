package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.load.internal.Json;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that offers a cluster more than it can serve. */
@Tag("slow")
@Tag("full")
@Timeout(180)
class OverloadedRunTest {

    @TempDir
    private Path temp;

    /**
     * Stores at most 200 values a second, on a thread of its own. An engine that blocked the node's event loop would also hold back the
     * replies, and the client would take that silence for an outage.
     */
    private static final class SlowEngine extends ForwardingEngine {
        private final ExecutorService disk = Executors.newSingleThreadExecutor();
        private volatile boolean isClosing;

        SlowEngine(final StorageEngine engine) {
            super(engine);
        }

        @Override
        public void store(final ReplicaRequest request, final NodeReply reply) {
            final TestRequest copy = TestRequest.copyOf(request);
            disk.execute(() -> {
                LockSupport.parkNanos(isClosing ? 0 : TimeUnit.MILLISECONDS.toNanos(5));
                super.store(copy, reply);
            });
        }

        @Override
        public void close() {
            if (isClosing) {
                return;
            }
            isClosing = true;
            CompletableFuture.runAsync(super::close, disk)
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
            disk.shutdown();
        }
    }

    // The generator recognizes a shed call on an atomic key by another rule than a shed put.
    @ParameterizedTest
    @ValueSource(strings = {"put", "increment"})
    void shouldCountCallsAsNotSentWhenTheWindowShedsThem(final String operation) throws IOException {
        try (TestNodes nodes = TestNodes.faulty(3, SlowEngine::new)) {
            final Cli.Result result = Cli.run(("run --mix=" + operation
                            + "=1 --keys=10000 --no-preload --rate=400 --max-in-flight=5000 --warmup=0s"
                            + " --duration=10s --progress=off --dial-timeout=60s --target=" + nodes.target()
                            + " --out=" + temp.resolve("run"))
                    .split(" ", -1));

            final Map<String, Object> json = Json.object(Files.readString(temp.resolve("run/run.json")));
            final long notSent = Json.number(json, "tags/rt." + operation + ".not-sent/count");
            assertTrue(notSent > 500, result::toString);
            assertEquals(Json.number(json, "load/offered") - notSent, Json.number(json, "load/sent"));
            assertTrue(Json.number(json, "client/not_sent") <= notSent, result::toString);
            assertTrue(result.out().contains("not-sent"), result::toString);
        }
    }
}
