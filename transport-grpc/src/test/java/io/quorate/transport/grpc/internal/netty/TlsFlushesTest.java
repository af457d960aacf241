package io.quorate.transport.grpc.internal.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // the channel shows what has left
class TlsFlushesTest {
    private int flushCount;
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
        @Override
        public void flush(final ChannelHandlerContext context) {
            flushCount++;
            context.flush();
        }
    });

    @Test
    void shouldDropAFlushWhenNothingWasWrittenSinceTheLast() {
        channel.write("early");
        channel.pipeline().addLast(new TlsFlushes());
        channel.flush().flush().write("late");
        channel.flush().flush();

        assertEquals(2, flushCount);
        assertEquals(List.of("early", "late"), List.copyOf(channel.outboundMessages()));
    }

    @Test
    void shouldFlushAgainWhenAListenerHasWrittenDuringAFlush() {
        channel.pipeline().addLast(new TlsFlushes());
        channel.write("first").addListener(sent -> channel.write("second"));
        channel.flush().flush();

        assertEquals(List.of("first", "second"), List.copyOf(channel.outboundMessages()));
    }
}
