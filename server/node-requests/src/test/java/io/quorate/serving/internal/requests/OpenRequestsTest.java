package io.quorate.serving.internal.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.testkit.TestRequest;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Frames against a memory engine, which writes its values straight into the outgoing buffer. */
class OpenRequestsTest implements OpenRequests.Protocol, ReplyPacker.Receiver {
    private final EventLoopGroup executor = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SystemEnv env = new SystemEnv("test");
    private final StorageNode node = newNode();
    private final ReplyPacker packer = new ReplyPacker(this);
    private final ClientLoad.Part client = new ClientLoad().requests();
    private final ClientLimits limits = new ClientLimits(1, 1 << 20);
    private final Share share = new Share(new ServerLoops(executor).next());
    private final ByteBuffer in = ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES);
    private final ByteBuffer out = ByteBuffer.allocateDirect(FrameFormat.MAX_FRAME_BYTES);
    private final List<String> answers = new ArrayList<>();
    private final Semaphore framesDone = new Semaphore(0);
    private Runnable afterPlacing = () -> {};
    private boolean lends = true;
    private final OpenRequests requests = new OpenRequests(
            node::handle,
            new NodeFrame(node, (reply, isStore, source, offset, length) -> {
                final boolean isPlaced = packer.place(reply, isStore, source, offset, length);
                afterPlacing.run();
                return isPlaced;
            }),
            this,
            share,
            share.loop().traffic().connect(null),
            client,
            limits,
            1);

    @AfterEach
    void stop() {
        executor.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly(10, TimeUnit.SECONDS);
        env.close();
    }

    @Test
    void shouldAnswerLikeSingleRequestsWhenFramesMixEverything() throws Exception {
        final long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final StorageNode model = newNode();
        for (int round = 0; round < 60; round++) {
            lends = random.nextBoolean();
            final TestRequest[] frame = new TestRequest[1 + random.nextInt(100)];
            final List<String> expected = new ArrayList<>();
            for (int i = 0; i < frame.length; i++) {
                frame[i] = anyRequest(random, round, i == 0 ? 30_000 : 250);
                model.handle(frame[i], new NodeReply(), into(expected));
            }
            assertEquals(expected, serve(frame), "seed " + seed);
            assertEquals(limits.maxBytes(), client.freeBytes(limits));
        }
    }

    private static TestRequest anyRequest(final Random random, final int round, final int maxValueBytes) {
        final byte[] key = ascii("k".repeat(random.nextInt(20)));
        final byte[] value = new byte[random.nextInt(maxValueBytes)];
        random.nextBytes(value);
        final Version version = new Version(round, random.nextInt(5));
        return switch (random.nextInt(8)) {
            case 0 -> TestRequest.readVersion(key);
            case 1 -> TestRequest.delete(key, version);
            case 2, 3 -> TestRequest.store(key, value, version).withFlags(ReplicaRequest.FLAG_WANT_PREVIOUS);
            default -> TestRequest.read(key);
        };
    }

    @Test
    void shouldSendOnlyTheNewValueWhenAWriteOverlapsTheCopy() throws Exception {
        serve(store("a long old value", 1));
        afterPlacing = () -> {
            afterPlacing = () -> {};
            node.handle(store("new", 2), new NodeReply(), into(new ArrayList<>()));
        };
        assertEquals(List.of(found(2, "new")), serve(read()));
    }

    @Test
    void shouldRefuseAReadWhenTheEpochRisesDuringIt() throws Exception {
        serve(store("value", 1));
        afterPlacing = this::raiseEpoch;
        assertEquals(
                List.of("failure " + ReplicaListener.CODE_STALE_EPOCH),
                serve(read().withRingEpoch(node.ringState().epoch())));
    }

    @Test
    void shouldKeepAValueWhenANewEpochEndsTheFrameThatItLiesIn() throws Exception {
        serve(store("value", 1));
        afterPlacing = this::raiseEpoch;
        assertEquals(Collections.nCopies(3, found(1, "value")), serve(read(), read(), read()));
    }

    private void raiseEpoch() {
        final RingState ring = node.ringState();
        node.updateRing(
                new RingState(false, ring.epoch() + 1, ring.selfName(), ring.members(), ring.fingerprintText(), 0));
    }

    private List<String> serve(final TestRequest... frame) throws InterruptedException {
        answers.clear();
        executor.execute(() -> {
            RequestFrameWriter.header(in, 0, frame.length);
            int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
            for (final TestRequest request : frame) {
                final int length = RequestFrameWriter.entry(request, at, in, at);
                RequestFrameWriter.timeout(in, at, FrameFormat.TIMEOUT_MAX_US);
                at += length;
            }
            requests.begin(in, 0, at, System.nanoTime());
            drain();
        });
        assertTrue(framesDone.tryAcquire(30, TimeUnit.SECONDS));
        return answers;
    }

    @Override
    public void drain() {
        requests.handleOn();
        packer.send();
        packer.rest();
        if (requests.isIdle()) {
            framesDone.release();
        }
    }

    @Override
    public ByteBuffer lend() {
        return lends ? out : null;
    }

    @Override
    public void onFrame(final ByteBuffer frame, final int length) {
        final ReplyFrameReader reader = new ReplyFrameReader().wrap(frame, 0, length);
        while (reader.next()) {
            answers.add(reader.isFailure() ? "failure " + reader.code() : textOf(reader));
        }
        // Another connection may get the buffer now.
        frame.put(0, new byte[frame.capacity()]);
    }

    @Override
    public void reply(final long callId, final NodeReply reply, final long deadlineNs) {
        packer.reply(callId, reply);
    }

    @Override
    public void failure(final long callId, final int fate, final int code, final String detail) {
        packer.failure(callId, fate, code, detail);
    }

    @Override
    public void onFault(final Throwable cause) {
        answers.add(cause.toString());
    }

    @Override
    public boolean isTooFarAhead() {
        return false;
    }

    private StorageNode newNode() {
        return new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), new MemoryEngine(env), env);
    }

    private static ReplySink into(final List<String> texts) {
        return new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                texts.add(textOf(reply));
            }

            @Override
            public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
                texts.add("failure " + code);
            }
        };
    }

    private static String textOf(final ReplicaReply reply) {
        return reply.result() + " " + reply.timestamp() + " "
                + StandardCharsets.ISO_8859_1.decode(reply.bytes().slice(reply.valueOffset(), reply.valueLength()));
    }

    private static String found(final long timestamp, final String value) {
        return ReplicaReply.VALUE + " " + timestamp + " " + value;
    }

    private static TestRequest read() {
        return TestRequest.read(ascii("k")).withRingEpoch(0);
    }

    private static TestRequest store(final String value, final long timestamp) {
        return TestRequest.store(ascii("k"), ascii(value), new Version(timestamp, 1));
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
