package io.quorate.engine.internal.operation;

import io.quorate.quorum.internal.Agreement;
import io.quorate.transport.ReplicaRequest;
import java.util.function.IntPredicate;

/**
 * One of the two rounds of sends of a chunk. Writes read their keys' versions in the first; gets have only the second.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> None.
 */
sealed interface ChunkPhase {

    /** Where a key's sends are among the {@link ChunkSends}. */
    int placeOf(int key);

    byte requestKind(int key, int replica);

    long sentNs();

    /** Whether the chunk is in this phase. */
    boolean isUnderWay();

    /** Whether the ends of the key's sends are the chunk's to count, and not those of a successor. */
    boolean isOwn(int key);

    /** Whether a successor, if the key has one, has taken over in this phase. */
    boolean isThatOfSuccessor(int key);

    /** Whether the key still needs replies. */
    boolean awaits(int key);

    /** Whether it has enough if the replicas in this bit mask answer. */
    boolean isPossibleWith(int key, int replicas);

    /** The reads of versions. */
    record OfVersions(ChunkVersions versions, ChunkSends sends, ChunkAnswer answer) implements ChunkPhase {
        @Override
        public int placeOf(final int key) {
            return ChunkVersions.FIRST_PLACE + key;
        }

        @Override
        public byte requestKind(final int key, final int replica) {
            return ReplicaRequest.READ_VERSION;
        }

        @Override
        public long sentNs() {
            return versions.sentNs();
        }

        @Override
        public boolean isUnderWay() {
            return versions.isReading();
        }

        @Override
        public boolean isOwn(final int key) {
            return !versions.isPassedOn(key);
        }

        @Override
        public boolean isThatOfSuccessor(final int key) {
            return versions.isPassedOn(key);
        }

        @Override
        public boolean awaits(final int key) {
            return versions.isReading()
                    && answer.isUndecided(key)
                    && !versions.isKnown(key)
                    && HandOver.isSent(sends, placeOf(key));
        }

        @Override
        public boolean isPossibleWith(final int key, final int replicas) {
            return versions.isPossibleWith(key, replicas);
        }
    }

    /** The reads of values, or the stores. */
    record OfValues(
            ChunkKeys keys,
            ChunkVersions versions,
            ChunkSends sends,
            Agreement agreement,
            ChunkAnswer answer,
            IntPredicate hasSuccessor)
            implements ChunkPhase {
        @Override
        public int placeOf(final int key) {
            return key;
        }

        @Override
        public byte requestKind(final int key, final int replica) {
            return keys.requestKind(key, replica);
        }

        @Override
        public long sentNs() {
            return sends.sentNs();
        }

        @Override
        public boolean isUnderWay() {
            return !versions.isReading();
        }

        @Override
        public boolean isOwn(final int key) {
            return !hasSuccessor.test(key);
        }

        @Override
        public boolean isThatOfSuccessor(final int key) {
            return !versions.isPassedOn(key);
        }

        @Override
        public boolean awaits(final int key) {
            return answer.isUndecided(key);
        }

        @Override
        public boolean isPossibleWith(final int key, final int replicas) {
            return agreement.isPossibleAmong(replicas);
        }
    }
}
