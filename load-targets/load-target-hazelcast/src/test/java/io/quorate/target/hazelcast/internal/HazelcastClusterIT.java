package io.quorate.target.hazelcast.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("full")
class HazelcastClusterIT {

    private static final int KEYS = 200;
    /** Short, because a put whose backup does not confirm it takes all of it. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(180);

    @TempDir
    private Path folder;

    @Test
    void shouldKeepWhatWasPutWhenAMemberDies() throws Exception {
        try (ServerGroup servers = Members.start(3, folder);
                Target target = new HazelcastTargetProvider()
                        .create(TargetConfigs.of(
                                "hazelcast",
                                servers.addresses(),
                                Map.of("cluster", Members.CLUSTER, "backups", "1"),
                                null,
                                null,
                                TIMEOUT))) {
            target.connect();
            assertEquals("3", target.facts().get("members"));
            final TargetCaller caller = new TargetCaller(target, TIMEOUT);
            for (int i = 0; i < KEYS; i++) {
                final byte[] key = bytes("key" + i);
                final byte[] value = bytes("value" + i);
                untilDone(() -> caller.put(key, value));
            }

            servers.member(1).kill();

            for (int i = 0; i < KEYS; i++) {
                final byte[] key = bytes("key" + i);
                assertArrayEquals(
                        bytes("value" + i), untilDone(() -> caller.get(key)).value());
            }
        }
    }

    /**
     * Repeats an operation until it succeeds. After a change of members, the first one included, a backup does not confirm a write that reaches it
     * before the new table of partitions: such a put ends in doubt.
     */
    private static TargetCaller.End untilDone(final Callable<TargetCaller.End> operation) throws Exception {
        final long startNs = System.nanoTime();
        TargetCaller.End end = operation.call();
        while (!end.outcome().isSuccess() && System.nanoTime() - startNs < RECOVERY_NS) {
            end = operation.call();
        }
        end.assertOutcome(Outcome.OK);
        return end;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
