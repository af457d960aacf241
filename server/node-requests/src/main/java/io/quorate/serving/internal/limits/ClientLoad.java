package io.quorate.serving.internal.limits;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What one client of a node has under way, over all its connections. A client is a principal, or an address if its calls need no principal.
 *
 * <p>Single calls and requests on streams count apart, so that a few large values do not keep a client from small ones.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None after construction.
 */
public final class ClientLoad {
    public static final String REFUSAL = "the node has too many requests, or too many bytes, of this client";

    private final Part calls = new Part();
    private final Part requests = new Part();
    private final AtomicLong refusedAnswerBytes = new AtomicLong();

    /** The single calls. */
    public Part calls() {
        return calls;
    }

    /** The requests on streams, and the answers to them that the client has not read. */
    public Part requests() {
        return requests;
    }

    /** The size of the last answer to a single call that did not fit; 0 once there has been capacity for it. */
    public AtomicLong refusedAnswerBytes() {
        return refusedAnswerBytes;
    }

    boolean isIdle() {
        return calls.underWay.get() == 0 && requests.underWay.get() == 0;
    }

    /** A count and its bytes, in one number, so that a request costs one atomic operation when it comes, and one when it goes. */
    public static final class Part {
        private static final int BYTE_BITS = 40;
        private static final long BYTES = (1L << BYTE_BITS) - 1;

        private final AtomicLong underWay = new AtomicLong();

        private Part() {}

        private static long sum(final int count, final long bytes) {
            return ((long) count << BYTE_BITS) + bytes;
        }

        /** Counts more; false, without counting it, if the client would have more than it may. {@link #give} must follow with the same numbers. */
        public boolean take(final int count, final long bytes, final ClientLimits limits) {
            final long now = underWay.addAndGet(sum(count, bytes));
            if (now >>> BYTE_BITS > limits.maxRequests() || (now & BYTES) > limits.maxBytes()) {
                give(count, bytes);
                limits.refused();
                return false;
            }
            return true;
        }

        /** Counts answers that wait until the client reads them. {@link #give} must follow. */
        public void addUnread(final int bytes) {
            underWay.addAndGet(bytes);
        }

        public void give(final int count, final long bytes) {
            underWay.addAndGet(-sum(count, bytes));
        }

        public boolean isFull(final ClientLimits limits) {
            return freeBytes(limits) <= 0;
        }

        public long freeBytes(final ClientLimits limits) {
            return limits.maxBytes() - (underWay.get() & BYTES);
        }
    }
}
