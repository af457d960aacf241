package io.quorate.serving.internal.traffic;

import io.quorate.transport.internal.Introduction;
import java.util.List;

/**
 * What one node has seen for a short time: all its clients, and some of their calls.
 *
 * @param elapsedNs for how long it has looked
 * @param threshold it has kept every call with a lower priority, and no other
 * @param clients one for each connection
 * @param calls the sample; a call that was sent again may be in it twice
 */
public record TrafficSample(long elapsedNs, double threshold, List<Client> clients, List<Call> calls) {
    /** The {@link Call#client} of a connection that is not listed. */
    public static final int UNLISTED = -1;

    /** What a call did with its key. Where replicas differ at equal weight, the later constant holds. */
    public enum Use {
        GET,
        WRITE,
        ATOMIC_GET,
        /** No call of its own: a round that has waited for another client's, or has lost to it. */
        COLLISION,
        /** A conditional change whose condition did not hold. */
        ATOMIC_CLAIM,
        ATOMIC_WRITE;

        public boolean isAtomic() {
            return this != GET && this != WRITE;
        }

        public boolean writes() {
            return this == WRITE || this == ATOMIC_WRITE;
        }

        /** Whether its client wants to change an atomic key. */
        public boolean competes() {
            return isAtomic() && this != ATOMIC_GET;
        }
    }

    /**
     * Who is at the other end of a connection.
     *
     * @param introduction what it has told
     * @param release the number of its release; 0 if it has told none
     * @param host where it connects from
     * @param port its port there
     * @param principal empty if the node asks for no login
     */
    public record Identity(Introduction introduction, int release, String host, int port, String principal) {}

    /**
     * What a connection has carried.
     *
     * @param requests all of them, whatever their kind
     * @param bytes of its requests, and of the values in their answers
     * @param refusals requests that were refused, for overload or for good
     */
    public record Counts(long requests, long bytes, long refusals) {
        public static final Counts NONE = new Counts(0, 0, 0);

        public Counts plus(final Counts more) {
            return new Counts(requests + more.requests, bytes + more.bytes, refusals + more.refusals);
        }

        Counts since(final Counts before) {
            return new Counts(requests - before.requests, bytes - before.bytes, refusals - before.refusals);
        }
    }

    /**
     * One connection.
     *
     * @param identity its client
     * @param counts what it has carried while the node looked
     */
    public record Client(Identity identity, Counts counts) {}

    /**
     * One call, as one replica saw it.
     *
     * @param id the same on all replicas
     * @param weight how many times more likely it is to be sampled than a small get
     * @param use what it did
     * @param key its key, or the start of a longer one
     * @param isKeyCut whether the key is longer
     * @param bytes those of its key, and of the larger value that it sent or got
     * @param client the index of its connection, or {@link #UNLISTED}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Call(long id, int weight, Use use, byte[] key, boolean isKeyCut, int bytes, int client) {
        /** The bits of a double's fraction. */
        private static final int PRECISION = 53;

        private static final double SMALLEST = 1.0 / (1L << PRECISION);

        /** Above 0, and at most 1. It follows from the id, so all replicas sample the same calls. */
        static double priorityOf(final long id, final int weight) {
            return (double) ((id >>> (Long.SIZE - PRECISION)) | 1) * SMALLEST / weight;
        }

        public double priority() {
            return priorityOf(id, weight);
        }

        /** The chance that a sample with this threshold has such a call. */
        public double chanceBelow(final double threshold) {
            return Math.min(1, threshold * weight);
        }
    }
}
