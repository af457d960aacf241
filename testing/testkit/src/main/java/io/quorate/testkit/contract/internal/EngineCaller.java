package io.quorate.testkit.contract.internal;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Calls an engine through a node, and waits for each answer, whichever thread brings it. One thread. */
final class EngineCaller implements ReplySink {
    private static final long TIMEOUT_S = 60;

    private final StorageNode node;
    private final NodeReply reply = new NodeReply();
    private final BlockingQueue<Object> answers = new ArrayBlockingQueue<>(2);

    EngineCaller(final StorageNode node) {
        this.node = node;
    }

    TestReply ask(final ReplicaRequest request) {
        node.handle(request, reply, this);
        return await();
    }

    TestReply await() {
        final Object answer;
        try {
            answer = answers.poll(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            throw new AssertionError("interrupted while an engine answers", e);
        }
        if (answer instanceof TestReply answered) {
            return answered;
        }
        throw new AssertionError(answer == null ? "no answer within " + TIMEOUT_S + " s" : answer.toString());
    }

    TestReply store(final byte[] key, final byte[] value, final Version version) {
        return ask(TestRequest.store(key, value, version));
    }

    TestReply read(final byte[] key) {
        return ask(TestRequest.read(key));
    }

    @Override
    public void onReply(final NodeReply answered) {
        answers.add(TestReply.copyOf(answered));
    }

    @Override
    public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
        answers.add("failed with fate " + fate + " and code " + code + ": " + detail);
    }
}
