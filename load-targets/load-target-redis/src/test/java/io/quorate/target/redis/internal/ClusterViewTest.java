package io.quorate.target.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.redis.internal.RedisServer;
import java.nio.channels.ClosedChannelException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
    private static ClusterView view(final String text) {
        return new ClusterView(text, RedisServer.parse("127.0.0.1:1"), ClusterView.Endpoint.IP);
    }

    @Test
    void shouldFollowTheMajorityWhenAPrimaryIsCutOff() {
        final ClusterView isolated = view("""
                a 127.0.0.1:1@11 myself,master - 0 0 1 connected 0-9
                b 127.0.0.1:2@12 master,fail? - 0 0 2 connected 10 12-19
                c ::1:3@13 slave a 0 0 1 connected
                """);
        final ClusterView majority = view("""
                c ::1:3@13,,shard-id=x master - 0 0 3 connected 0-9
                b 127.0.0.1:2@12,name myself,master - 0 0 2 connected 10 12-19 [11-<-c]
                a 127.0.0.1:1@11 master,fail - 0 0 1 connected
                """);

        assertEquals(3, isolated.notFailed().size(), "those that it suspects are still asked");
        assertEquals(
                List.of("127.0.0.1:2 9", "[::1]:3 10"),
                Collections.max(List.of(isolated, majority), ClusterView.BY_TRUST).shards().stream()
                        .map(shard ->
                                shard.primary().address() + " " + shard.slots().cardinality())
                        .toList());
    }

    @Test
    void shouldNameTheCauseWhenAnExceptionHasNoMessage() {
        assertEquals("the connection was closed", LettuceCall.text(new RuntimeException(new ClosedChannelException())));
    }
}
