package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisListener;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.redis.internal.TestProxy;
import io.quorate.transport.redis.RedisDurability;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server gets a vote only by what it has told. */
class ServerChecksTest {
    private static final String INFO = "run_id:1\r\naof_enabled:0\r\nmaxmemory_policy:noeviction\r\n";
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    @Test
    void shouldAcceptAServerWhenItTellsAllThatMatters() throws Exception {
        assertNull(MemberChecks.unfit(info(TestProxy.bulk(INFO)), false, RedisDurability.FORGETFUL));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run_id", "aof_enabled", "maxmemory_policy"})
    void shouldGiveNoVoteWhenInfoLacksAField(final String field) throws Exception {
        assertOnlyIfVouchedFor(info(TestProxy.bulk(INFO.replace(field, "other"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-ERR not forwarded\r\n", "-unsupported command\r\n", "+OK\r\n", "$-1\r\n", "*0\r\n"})
    void shouldGiveNoVoteWhenInfoIsRefused(final String reply) throws Exception {
        assertOnlyIfVouchedFor(info(reply));
    }

    @Test
    void shouldRefuseValkeyWhenItsReleaseBreaksRepliesWithIoThreads() {
        final String valkey = INFO + "valkey_version:9.1.0\r\nio_threads_active:0\r\n";
        final String threaded = valkey + "used_active_time_io_thread_1:0.000000\r\n";

        assertTrue(
                String.valueOf(ServerChecks.problem(RedisInfo.parse(threaded))).endsWith("set io-threads 1"));
        assertNull(ServerChecks.problem(RedisInfo.parse(valkey)));
        assertNull(ServerChecks.problem(RedisInfo.parse(threaded.replace("9.1.0", "9.0.3"))));
    }

    private static void assertOnlyIfVouchedFor(final RedisInfo info) {
        assertNotNull(MemberChecks.unfit(info, false, RedisDurability.FORGETFUL));
        final long boundToProcess = 1;
        assertNotNull(ServerChecks.lostVote(new StoreId(1, boundToProcess, ServerChecks.process(info)), info));
        assertNull(MemberChecks.unfit(info, false, RedisDurability.ASSUMED));
    }

    private static RedisInfo info(final String reply) throws Exception {
        final CompletableFuture<RedisInfo> told = new CompletableFuture<>();
        try (TestProxy proxy = new TestProxy(command -> reply);
                RedisThreads threads = new RedisThreads("test", 1)) {
            final RedisLimits limits = new RedisLimits(PATIENCE_NS, PATIENCE_NS, 1, 1 << 20);
            threads.dial(RedisServer.parse(proxy.address()), limits, new RedisListener() {
                @Override
                public void onConnected(final RedisConnection connection, final RedisInfo info) {
                    told.complete(info);
                }

                @Override
                public void onClosed(final RedisFailure failure, final String detail) {
                    told.completeExceptionally(new AssertionError(detail));
                }
            });
            return told.get(PATIENCE_NS, TimeUnit.NANOSECONDS);
        }
    }
}
