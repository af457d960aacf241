package io.quorate.server.grpc.internal.server.gate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import io.quorate.serving.internal.requests.ServerLoop;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.serving.internal.requests.Share;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallPaceTest {

    private static final int CALLS = 5 * CallPace.CALLS_PER_ITERATION + 3;

    private final TransportThreads threads = new TransportThreads("test", 1);

    @AfterEach
    void stop() {
        threads.shutdown(TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void shouldPassEveryByteButFewCallsInEachTurnWhenManyArriveCutAnywhere() throws Exception {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final ByteBuf sent = Unpooled.buffer().writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        final List<Integer> expectedEnds = new ArrayList<>();
        for (int call = 1; call <= CALLS; call++) {
            for (final int type : new int[] {0, 1}) {
                final byte[] body = new byte[random.nextInt(300)];
                random.nextBytes(body);
                sent.writeMedium(body.length)
                        .writeByte(type)
                        .writeByte(0)
                        .writeInt(call)
                        .writeBytes(body);
            }
            if (call % CallPace.CALLS_PER_ITERATION == 0 || call == CALLS) {
                expectedEnds.add(sent.writerIndex());
            }
        }
        final byte[] all = ByteBufUtil.getBytes(sent);
        final ByteBuf received = Unpooled.buffer();
        final List<Integer> ends = new ArrayList<>();
        final CompletableFuture<EmbeddedChannel> done = new CompletableFuture<>();
        final ServerLoop loop = new ServerLoops(threads.group()).next();

        loop.executor().execute(() -> {
            final EmbeddedChannel channel =
                    new EmbeddedChannel(new CallPace(new Share(loop)), new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
                            received.writeBytes((ByteBuf) bytes);
                            ((ByteBuf) bytes).release();
                        }

                        @Override
                        public void channelReadComplete(final ChannelHandlerContext context) {
                            ends.add(received.writerIndex());
                            if (received.writerIndex() == all.length) {
                                done.complete((EmbeddedChannel) context.channel());
                            }
                        }
                    });
            while (sent.isReadable()) {
                channel.pipeline()
                        .fireChannelRead(
                                sent.readRetainedSlice(1 + random.nextInt(Math.min(sent.readableBytes(), 400))));
            }
            channel.pipeline().fireChannelReadComplete();
        });

        final EmbeddedChannel channel = done.get(30, TimeUnit.SECONDS);
        assertArrayEquals(all, ByteBufUtil.getBytes(received));
        assertEquals(expectedEnds, ends);
        assertTrue(loop.executor().submit(() -> channel.config().isAutoRead()).get(30, TimeUnit.SECONDS));
    }

    /** Netty removes the handlers of a closed connection in a later task. By then gRPC's server may have terminated. */
    @Test
    void shouldPassNoMoreCallsWhenTheConnectionClosesWhileTheyWait() throws Exception {
        final ByteBuf sent = Unpooled.buffer().writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        for (int call = 1; call <= CALLS; call++) {
            sent.writeMedium(0).writeByte(Http2FrameTypes.HEADERS).writeByte(0).writeInt(call);
        }
        final List<Boolean> wasActive = new ArrayList<>();
        final CompletableFuture<EmbeddedChannel> resumed = new CompletableFuture<>();
        final ServerLoop loop = new ServerLoops(threads.group()).next();

        loop.executor().execute(() -> {
            final EmbeddedChannel channel =
                    new EmbeddedChannel(new CallPace(new Share(loop)), new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
                            wasActive.add(context.channel().isActive());
                            ((ByteBuf) bytes).release();
                        }
                    });
            channel.pipeline().fireChannelRead(sent);
            channel.unsafe().closeForcibly();
            final Share nextInLine = new Share(loop);
            nextInLine.spend(Share.SLICE_BYTES);
            nextInLine.defer(() -> resumed.complete(channel));
        });

        final EmbeddedChannel channel = resumed.get(30, TimeUnit.SECONDS);
        loop.executor().submit(channel.pipeline()::removeFirst).get(30, TimeUnit.SECONDS);
        assertEquals(List.of(true), wasActive);
        assertEquals(0, sent.refCnt());
    }
}
