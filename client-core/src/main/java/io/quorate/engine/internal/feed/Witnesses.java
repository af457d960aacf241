package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.Version;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that vouch for a {@link Copy}. A witness has answered its get with the returned version or an older one, however late, from the
 * store of a {@link Span} that had begun before the get.
 *
 * <p><b>Threads.</b> Under the lock of its copy.
 */
final class Witnesses {
    private final @Nullable Span[] spans;
    private final int needed;

    /** What each has answered before the result was known. */
    private @Nullable Version @Nullable [] answers;

    private Version returned = Version.NONE;
    private int mask;

    /** Takes the spans of a key's replicas before its get. */
    Witnesses(final @Nullable Span[] spans, final int needed) {
        this.spans = spans;
        this.needed = needed;
        this.answers = new Version[spans.length];
    }

    static Witnesses none() {
        return new Witnesses(new Span[0], 1);
    }

    void onAnswer(final Node node, final ReplicaReply reply, final Version held) {
        for (int replica = 0; replica < spans.length; replica++) {
            final Span span = spans[replica];
            if (span == null || !span.isOfStore(node, reply)) {
                continue;
            }
            if (answers == null) {
                count(replica, held);
            } else {
                answers[replica] = held;
            }
        }
    }

    void onResult(final Version version) {
        returned = version;
        for (int replica = 0; answers != null && replica < spans.length; replica++) {
            count(replica, answers[replica]);
        }
        answers = null;
    }

    private void count(final int replica, final @Nullable Version held) {
        if (held != null && held.compareTo(returned) <= 0) {
            mask |= 1 << replica;
        }
    }

    /** The latest question that enough of them have reached, or {@code began} if that is later. */
    Moment vouchedAt(final Moment began) {
        Moment latest = began;
        for (int rest = mask; rest != 0; rest &= rest - 1) {
            final Moment asked = firstOf(rest).askedAt;
            if (asked.ns() - latest.ns() > 0 && countSince(asked) >= needed) {
                latest = asked;
            }
        }
        return latest;
    }

    private int countSince(final Moment asked) {
        int count = 0;
        for (int rest = mask; rest != 0; rest &= rest - 1) {
            count += firstOf(rest).askedAt.ns() - asked.ns() >= 0 ? 1 : 0;
        }
        return count;
    }

    boolean sufficeAmong(final List<FeedSource> sources) {
        return sources.stream().filter(this::include).count() >= needed;
    }

    /** Whether it is a witness in its present span. */
    boolean include(final FeedSource source) {
        for (int rest = mask; rest != 0; rest &= rest - 1) {
            if (source.span == firstOf(rest)) {
                return true;
            }
        }
        return false;
    }

    private Span firstOf(final int replicas) {
        return Objects.requireNonNull(spans[Integer.numberOfTrailingZeros(replicas)]);
    }
}
