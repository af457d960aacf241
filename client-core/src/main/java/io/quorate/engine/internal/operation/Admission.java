package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.Topology;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.Capabilities;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.DefaultPolicy;
import io.quorate.validation.internal.KeyText;
import org.jspecify.annotations.Nullable;

/**
 * Checks an operation before anything is sent. Each check returns null, or the error that the operation fails with.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only errors.
 */
public final class Admission {

    private final KeyValuePolicy policy;
    private final CurrentReplication replication;

    public Admission(final KeyValuePolicy policy, final CurrentReplication replication) {
        this.policy = policy;
        this.replication = replication;
    }

    @Nullable
    QuorateException invalid(
            final OperationType operation,
            final boolean isPurge,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength) {
        final QuorateException broken =
                brokenRule(policy, operation, key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (broken != null) {
            return broken;
        }
        return operation == OperationType.GET || isPurge ? null : reserved(key, keyOffset, keyLength);
    }

    private static @Nullable QuorateException brokenRule(
            final KeyValuePolicy rules,
            final OperationType operation,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength) {
        String problem = rules.validateKey(key, keyOffset, keyLength);
        if (problem == null && operation == OperationType.PUT) {
            problem = rules.validateValue(value, valueOffset, valueLength);
        }
        return problem == null ? null : new ValidationException(problem, ErrorDetails.PERMANENT);
    }

    @Nullable
    QuorateException tooFewMembers(
            final OperationType operation,
            final RingSnapshot ring,
            final byte[] key,
            final int keyOffset,
            final int keyLength) {
        final boolean isGet = operation == OperationType.GET;
        final int needed =
                isGet ? replication.get().readQuorum() : replication.get().writeQuorum();
        final int members = Math.min(ring.replicaCount(), ring.formerReplicaCount());
        if (members >= needed) {
            return null;
        }
        return new NoNodesException(
                describe(operation, key, keyOffset, keyLength) + " needs " + (isGet ? "R=" : "W=") + needed
                        + " replicas, the ring has " + members + ": add nodes or lower the quorum",
                ErrorDetails.PERMANENT);
    }

    @Nullable
    QuorateException incapable(
            final OperationType operation,
            final Topology topology,
            final int ringSlot,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength) {
        final RingSnapshot ring = topology.ring();
        long common = Capabilities.QUORATE_NODE;
        final int n = ring.replicaCount(ringSlot);
        for (int i = 0; i < n; i++) {
            common &= topology.node(ring.replica(ringSlot, i)).capabilities(topology.quorate());
        }
        if (common == Capabilities.QUORATE_NODE) {
            return null;
        }
        if (operation.isPhase()) {
            return unsupported("atomic keys", describe(operation, key, keyOffset, keyLength));
        }
        if (replication.isLinearizable()) {
            return unsupported("linearizable operations", describe(operation, key, keyOffset, keyLength));
        }
        if (operation != OperationType.GET && replication.demandsRealTime() && !topology.keepsVersions(ringSlot)) {
            return unsupported("writes in real-time order", describe(operation, key, keyOffset, keyLength));
        }
        if (operation == OperationType.DELETE && !Capabilities.has(common, Capabilities.TOMBSTONE)) {
            return unsupported("deletes", describe(operation, key, keyOffset, keyLength));
        }
        if (Capabilities.has(common, Capabilities.BINARY)) {
            return null;
        }
        final KeyValuePolicy rules = DefaultPolicy.onOlderServers(policy);
        if (rules.requiresText()) {
            return brokenRule(rules, operation, key, keyOffset, keyLength, value, valueOffset, valueLength);
        }
        if (!(Utf8.isValid(key, keyOffset, keyLength) && Utf8.isValid(value, valueOffset, valueLength))) {
            return unsupported("keys and values that are not UTF-8", describe(operation, key, keyOffset, keyLength));
        }
        return null;
    }

    /** Refuses operations on a specific version if a replica does not keep writer ids. */
    @Nullable
    QuorateException withoutWriterIds(
            final OperationType operation,
            final Topology topology,
            final int ringSlot,
            final byte[] key,
            final int keyOffset,
            final int keyLength) {
        final RingSnapshot ring = topology.ring();
        final int n = ring.replicaCount(ringSlot);
        for (int i = 0; i < n; i++) {
            final long capabilities = topology.node(ring.replica(ringSlot, i)).capabilities(topology.quorate());
            if (!Capabilities.has(capabilities, Capabilities.WRITER_ID)) {
                return unsupported("questions about a version", describe(operation, key, keyOffset, keyLength));
            }
        }
        return null;
    }

    /** Refuses the names of the records of atomic keys. On Redis servers, nobody else does. */
    public static @Nullable QuorateException reserved(final byte[] key, final int keyOffset, final int keyLength) {
        return AtomicNames.isReserved(key, keyOffset, keyLength)
                ? new ValidationException(
                        "key \"" + KeyText.of(key, keyOffset, keyLength) + "\" ends in " + AtomicNames.SUFFIX_BYTES
                                + " bytes that are reserved for the records of atomic keys: use another key",
                        ErrorDetails.PERMANENT)
                : null;
    }

    static OverloadedException noSlot(final int slots) {
        return new OverloadedException(
                "the client is full: all " + slots
                        + " slots hold operations, or wait for a blocked thread to free them;"
                        + " see ringHealth(), and slow down",
                ErrorDetails.TRANSIENT);
    }

    private static UnsupportedException unsupported(final String what, final String operation) {
        return new UnsupportedException(
                operation + ": a replica is an older server, which cannot take " + what, ErrorDetails.PERMANENT);
    }

    private static String describe(
            final OperationType operation, final byte[] key, final int keyOffset, final int keyLength) {
        return operation.label() + " of key \"" + KeyText.of(key, keyOffset, keyLength) + '"';
    }
}
