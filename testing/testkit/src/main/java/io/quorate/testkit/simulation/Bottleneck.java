package io.quorate.testkit.simulation;

import io.quorate.testkit.TestRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Limits the capacity of a node. It serves one request at a time, in the order of arrival, also if the caller has long left. Its queue
 * has no bound. Threads: the simulation thread.
 */
final class Bottleneck {
    /** What a request costs, and each byte of its value or its reply's. */
    record Costs(long requestNs, long byteNs) {}

    private record Job(TestRequest request, SimulatedNode.AnswerSink sink) {}

    private final SimulatedProcess process;
    private final BiConsumer<TestRequest, SimulatedNode.AnswerSink> server;
    private final Queue<Job> queue = new ArrayDeque<>();
    private Costs costs;
    /** The cost of the replies that have not held up the queue yet. */
    private long repliesNs;

    Bottleneck(
            final SimulatedProcess process,
            final Costs costs,
            final BiConsumer<TestRequest, SimulatedNode.AnswerSink> server) {
        this.process = process;
        this.costs = costs;
        this.server = server;
    }

    void setCosts(final Costs newCosts) {
        costs = newCosts;
    }

    void add(final TestRequest request, final SimulatedNode.AnswerSink sink) {
        queue.add(new Job(request, sink));
        if (queue.size() == 1) {
            beginNext();
        }
    }

    private void beginNext() {
        final Job job = queue.element();
        process.after(costs.requestNs() + ChargedBytes.of(job.request()) * costs.byteNs(), () -> {
            server.accept(job.request(), answer -> send(answer, job.sink()));
            if (repliesNs == 0) {
                end();
            } else {
                process.after(repliesNs, this::end);
                repliesNs = 0;
            }
        });
    }

    private void send(final SimulatedNode.Answer answer, final SimulatedNode.AnswerSink sink) {
        final long takesNs = ChargedBytes.of(answer.reply()) * costs.byteNs();
        repliesNs += takesNs;
        if (takesNs == 0) {
            sink.onAnswer(answer);
        } else {
            process.after(takesNs, () -> sink.onAnswer(answer));
        }
    }

    private void end() {
        queue.remove();
        if (!queue.isEmpty()) {
            beginNext();
        }
    }
}
