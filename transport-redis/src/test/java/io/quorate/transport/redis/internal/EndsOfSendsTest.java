package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a request ends that a server does not answer as it should. The contract has the ends that all transports share. */
@Timeout(120)
class EndsOfSendsTest {
    private static final byte[] KEY = {'k'};
    private static final RedisTransportOptions OPTIONS = RedisTransportOptions.DEFAULT;

    private final Env env = new SystemEnv("test");
    private final RedisTransport transport = RedisTransport.create(OPTIONS);

    @AfterEach
    void close() {
        transport.close();
        env.close();
    }

    @ParameterizedTest
    @CsvSource({
        "OOM command not allowed when used memory > 'maxmemory'., 3, true",
        "BUSY Redis is busy running a script., 3, true",
        "MISCONF Redis is configured to save RDB snapshots, 3, true",
        "NOREPLICAS Not enough good replicas to write., 3, true",
        "LOADING Redis is loading the dataset in memory, 3, false",
        "READONLY You can't write against a read only replica., 3, false",
        "MOVED 3999 127.0.0.1:6381, 3, false",
        "ASK 3999 127.0.0.1:6381, 3, false",
        "CLUSTERDOWN The cluster is down, 3, false",
        "MASTERDOWN Link with MASTER is down, 3, false",
        "NOAUTH Authentication required., 3, false",
        "NOPERM this user has no permissions, 2, true",
        "WRONGTYPE Operation against a key holding the wrong kind of value, 2, true",
        "ERR Error running script (call to f_1): @user_script:1: @user_script: 1: -OOM command not allowed, 3, true",
        "ERR something new, 5, true"
    })
    void shouldTellWhetherAStoreMayHaveBeenAppliedWhenServerAnswersWithAnError(
            final String error, final int fate, final boolean staysConnected) throws Exception {
        try (ScriptedServer server = new ScriptedServer(error)) {
            final Link link = new Link(transport, NodeDescriptor.of(server.address())).dial();

            final CallEnd end = link.call(store(new byte[1]));

            assertEquals(fate, end.fate(), end::toString);
            if (!staysConnected) {
                link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldApplyNothingWhenServerIsBusyWithAScript() throws Exception {
        try (TestRedis server = TestRedis.start("--lua-time-limit", "20")) {
            final Link link = member(server);
            final Thread endless = new Thread(() -> server.run("EVAL", "while true do end", "0"));
            endless.start();
            CallEnd end = link.call(store(new byte[1]));
            while (end.fate() == 0) {
                // It was faster than the script.
                end = link.call(store(new byte[1]));
            }
            assertEquals(ReplicaListener.OVERLOADED, end.fate(), end::toString);
            assertTrue(end.detail().startsWith("BUSY"), end::toString);
            server.run("SCRIPT", "KILL");
            endless.join();
        }
    }

    @Test
    @Tag("slow")
    void shouldBeInDoubtWhenServerGivesUpAClientThatReadsTooSlowly() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = member(server);
            link.ask(store(new byte[1_000_000]));
            server.run("CONFIG", "SET", "client-output-buffer-limit", "normal 1kb 1kb 1");

            final CallEnd end = link.call(TestRequest.read(KEY));

            assertEquals(ReplicaListener.MAYBE_APPLIED, end.fate(), end::toString);
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
        }
    }

    @Test
    @Tag("slow")
    void shouldNameThePasswordWhenItWasChangedUnderWay() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = member(server);
            server.run("CONFIG", "SET", "requirepass", "new");
            assertEquals(ReplicaReply.STORED, link.ask(store(new byte[1])).result(), "who is logged in stays so");
            server.kill();
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            assertTrue(link.failedDial().contains("is the server running?"));
        }
        try (TestRedis server = TestRedis.start("--requirepass", "new")) {
            final String cause = new Link(transport, NodeDescriptor.of(server.address())).failedDial();
            assertTrue(cause.contains("requires a password"), cause);
        }
    }

    /** Large values take the second connection, and small ones overtake them. */
    @Test
    @Tag("slow")
    void shouldStoreValuesOfAnySizeWhenBothConnectionsWork() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = member(server);
            final byte[] large = new byte[1 << 20];
            for (int i = 1; i <= 50; i++) {
                final byte[] key = {'l', (byte) i};
                assertEquals(
                        ReplicaReply.STORED,
                        link.ask(TestRequest.store(key, large, new Version(i, 1)))
                                .result());
                assertArrayEquals(large, link.ask(TestRequest.read(key)).value());
            }
            assertEquals(
                    2,
                    server.run("CLIENT", "LIST", "TYPE", "normal")
                            .lines()
                            .filter(line -> !line.contains("cmd=client"))
                            .count());

            server.run("CLIENT", "KILL", "TYPE", "normal");
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            assertEquals(
                    ReplicaReply.STORED,
                    link.dial()
                            .ask(TestRequest.store(KEY, large, new Version(1, 1)))
                            .result());
        }
    }

    private static TestRequest store(final byte[] value) {
        return TestRequest.store(KEY, value, new Version(1, 1));
    }

    private Link member(final TestRedis server) throws Exception {
        final NodeDescriptor node = NodeDescriptor.of(server.address());
        new RedisRing(List.of(node), RingConfig.DEFAULT, false, 1, env)
                .write(List.of(node), RedisDurability.FORGETFUL, OPTIONS, env);
        return new Link(transport, node).dial();
    }
}
