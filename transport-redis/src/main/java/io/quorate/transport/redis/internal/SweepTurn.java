package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The right to sweep, which one client has at a time: a key with a TTL on the first member that answers. It only saves work, since sweeps may
 * overlap safely.
 *
 * <p><b>Threads.</b> One at a time; methods block.
 */
final class SweepTurn {
    private final String holder = UUID.randomUUID().toString();
    private final Consumer<String> warn;
    private boolean hasWarned;

    private record Answer(boolean isOwn, String lacks) {}

    SweepTurn(final Consumer<String> warn) {
        this.warn = warn;
    }

    /** Takes the turn for so long, or keeps it. False if another client has it, or if this one may not sweep. */
    boolean hold(final Operator operator, final List<NodeDescriptor> members, final long forNs)
            throws IOException, InterruptedException {
        @Nullable IOException failure = null;
        for (final NodeDescriptor member : members.stream()
                .sorted(Comparator.comparing(NodeDescriptor::name))
                .toList()) {
            final OperatorLink link = operator.dial(member);
            try {
                return isOwn(link, ask(link, forNs));
            } catch (final IOException e) {
                failure = e;
            } finally {
                link.close();
            }
        }
        throw new IOException("no member has answered", failure);
    }

    private Answer ask(final OperatorLink link, final long forNs) throws IOException, InterruptedException {
        final ScriptText script = Script.TURN.with(Overdraft.of(link.info()));
        return link.ask(
                writer -> script.callOnMarker(writer)
                        .text(holder)
                        .text(Long.toString(TimeUnit.NANOSECONDS.toMillis(forNs))),
                reply -> new Answer(reply.number(0) == 1, reply.text(1)));
    }

    private boolean isOwn(final OperatorLink link, final Answer answer) {
        if (!answer.lacks.isEmpty() && !hasWarned) {
            hasWarned = true;
            warn.accept("this client cannot free the space of dead atomic keys, since its user lacks permissions on "
                    + link.node().address() + ": grant" + answer.lacks
                    + ", or keep 'quorate redis sweep --every 1m' running as a user who has them");
        }
        return answer.isOwn;
    }
}
