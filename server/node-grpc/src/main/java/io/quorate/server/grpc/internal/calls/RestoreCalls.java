package io.quorate.server.grpc.internal.calls;

import com.google.protobuf.ByteString;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.internal.net.PeerText;
import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.proto.v1.DescribeRequest;
import io.quorate.proto.v1.DescribeResponse;
import io.quorate.proto.v1.ImportRequest;
import io.quorate.proto.v1.ImportResponse;
import io.quorate.proto.v1.InitClusterRequest;
import io.quorate.proto.v1.NodeInfo;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.ResetClockRequest;
import io.quorate.proto.v1.RestoreGrpc;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.proto.v1.SetRestoringRequest;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.server.RecordMessages;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of one node, or writes records to it with their versions. Both need the role admin.
 *
 * <p><b>Threads.</b> One at a time; calls block. <b>Ownership.</b> The caller closes the transport, after this.
 *
 * <p><b>Errors.</b> Once the node has answered, calls are repeated while it is down or busy. What remains is an
 * {@link IOException} with a message for people. <b>Guarantee.</b> All records are of one store, or go to one: a call
 * fails if the node has another one than before.
 */
public final class RestoreCalls implements AutoCloseable {
    private static final long FIRST_PAUSE_MS = 10;
    private static final long LONGEST_PAUSE_MS = 1_000;
    /**
     * What a restore must know of a node before it writes.
     *
     * @param store the UUID of its store
     * @param history the history ID of its cluster; null if it has none
     * @param tombstoneGraceMs for how long the cluster remembers a deleted plain key, in milliseconds; 0 if it has never
     *     purged any
     * @param maxKeyBytes the longest key that it takes
     * @param maxValueBytes the longest value
     * @param atomicPurgedUpTo no record of an atomic key with a higher timestamp has been purged; 0 if none has
     * @param hasAtomicKeys whether it has, or has had, such records
     * @param clockReset the number of the latest reset of the clock; 0 if there was none
     */
    public record Description(
            UUID store,
            @Nullable UUID history,
            long tombstoneGraceMs,
            int maxKeyBytes,
            int maxValueBytes,
            long atomicPurgedUpTo,
            boolean hasAtomicKeys,
            long clockReset) {}

    /**
     * Some records of a node.
     *
     * @param records values and tombstones, in the node's order
     * @param next where the next page starts; null at the end
     * @param store the UUID of the node's store
     * @param ringEpoch the epoch of the ring that it serves
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Page(List<PeerEntry> records, byte @Nullable [] next, UUID store, long ringEpoch) {}

    private interface Call<T> {
        T apply(Deadline deadline) throws IOException;
    }

    private static final String TOO_OLD = "it " + ReleaseNumber.upgradeAdvice(ReleaseNumber.UNKNOWN);

    private final OperatorChannel channel;
    private final Duration timeout;
    private boolean hasAnswered;
    private @Nullable UUID store;

    /**
     * Prepares a connection; the first call makes it.
     *
     * @param transport how to reach the node
     * @param node the node
     * @param timeout the longest wait for each call, with its repetitions
     */
    public RestoreCalls(final GrpcTransport transport, final NodeDescriptor node, final Duration timeout) {
        this.channel = new OperatorChannel(transport, node);
        this.timeout = timeout;
    }

    /**
     * Asks for the ring that the node serves.
     *
     * @return the ring, with a fingerprint
     * @throws IOException if the node does not answer, or is no Quorate node
     */
    public RingState ring() throws IOException {
        return call("it is no Quorate node", channel::ring);
    }

    /**
     * Like {@link #ring}, but it neither reconnects nor waits for a node that is down.
     *
     * @return the ring
     * @throws IOException if the node does not answer, or is no Quorate node
     * @since 0.7.0
     */
    public RingState ringOnce() throws IOException {
        try {
            final RingState ring = channel.ring(Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS));
            hasAnswered = true;
            return ring;
        } catch (final StatusRuntimeException e) {
            throw failure(e, "it is no Quorate node");
        }
    }

    /**
     * Tells whether the node's store was stalled when it last sent its ring.
     *
     * @return false also if the node does not tell
     * @since 0.9.0
     */
    public boolean isStalled() {
        final StoreCondition condition = channel.condition();
        return condition != null && condition.isStalled();
    }

    /**
     * Shares this connection, so that repairs reach the node that {@link #ring} has named.
     *
     * @return calls that are closed together with these
     * @since 0.7.0
     */
    public RepairCalls repairs() {
        return new RepairCalls(channel);
    }

    /** {@return calls that sample the traffic, on this connection} */
    public TrafficCalls traffic() {
        return new TrafficCalls(channel);
    }

    /**
     * Reads a page.
     *
     * @param start where an earlier page has said, or empty for the first one
     * @param limitCount most records; 0 for as many as the node sees fit
     * @return the page
     * @throws IOException if the node does not answer, or meets damage
     */
    public Page scan(final byte[] start, final int limitCount) throws IOException {
        final ScanRequest request = ScanRequest.newBuilder()
                .setStartKey(ByteString.copyFrom(start))
                .setLimitCount(limitCount)
                .setWantValues(true)
                .build();
        final ScanResponse page = call("it cannot list its keys", deadline -> ReplicaGrpc.newBlockingStub(channel.get())
                .withDeadline(deadline)
                .scan(request));
        return new Page(
                page.getEntriesList().stream().map(RecordMessages::of).toList(),
                page.getNextKey().isEmpty() ? null : page.getNextKey().toByteArray(),
                sameStore(page.getNode()),
                page.getNode().getRingEpoch());
    }

    /**
     * Asks what a restore must know.
     *
     * @return the answer
     * @throws IOException if the node does not answer, or is of a release that cannot restore
     */
    public Description describe() throws IOException {
        final DescribeResponse said = askDescription();
        try {
            return new Description(
                    sameStore(said.getNode()),
                    said.getHistory().isEmpty() ? null : UUID.fromString(said.getHistory()),
                    said.getTombstoneGraceMs(),
                    said.getMaxKeyBytes(),
                    said.getMaxValueBytes(),
                    said.getAtomicPurgedUpTo(),
                    said.getHasAtomicKeys(),
                    said.getClockReset());
        } catch (final IllegalArgumentException e) {
            throw new IOException("its history ID cannot be read", e);
        }
    }

    /**
     * Asks whether a reset of the clock has begun at this node, and has not ended.
     *
     * @return true also if its release does not tell
     * @throws IOException if the node does not answer
     * @since 0.7.0
     */
    public boolean mayHaveOpenClockReset() throws IOException {
        return !askDescription().getHasNoOpenClockReset();
    }

    /**
     * Asks whether nobody has written to the node: it has no record, not even a tombstone, and its cluster has purged none.
     *
     * @return false also if its release does not tell
     * @throws IOException if the node does not answer
     * @since 0.10.0
     */
    public boolean isUnused() throws IOException {
        final DescribeResponse said = askDescription();
        // That limit also rises with the purge of a plain key.
        return said.getIsEmpty() && said.getAtomicPurgedUpTo() == 0;
    }

    /**
     * Asks whether the node is empty, knows of no cluster, and waits for {@link #initCluster}.
     *
     * @return false also if its release never waits
     * @throws IOException if the node does not answer
     * @since 0.11.0
     */
    public boolean awaitsInit() throws IOException {
        return askDescription().getAwaitsInit();
    }

    /**
     * Lets the node bootstrap its cluster if all members are new at this moment. Repeat it until the node votes.
     *
     * @throws IOException if the node does not answer
     * @since 0.11.0
     */
    public void initCluster() throws IOException {
        sameStore(call("it is of a release that needs no init", deadline -> RestoreGrpc.newBlockingStub(channel.get())
                        .withDeadline(deadline)
                        .initCluster(InitClusterRequest.getDefaultInstance()))
                .getNode());
    }

    /**
     * Asks what {@link #setRestoring} has set.
     *
     * @return whether the node refuses clients
     * @throws IOException if the node does not answer
     * @since 0.10.0
     */
    public boolean isRestoring() throws IOException {
        return askDescription().getIsRestoring();
    }

    /**
     * Makes the node refuse clients, or serve them again, and returns when that is durable.
     *
     * @param value true while a restore fills a cluster that was empty
     * @param label what {@link #restoreLabel} tells meanwhile
     * @throws IOException if the node has not taken it
     * @since 0.10.0
     */
    public void setRestoring(final boolean value, final String label) throws IOException {
        final SetRestoringRequest request = SetRestoringRequest.newBuilder()
                .setIsRestoring(value)
                .setLabel(label)
                .build();
        sameStore(call(TOO_OLD, deadline -> RestoreGrpc.newBlockingStub(channel.get())
                        .withDeadline(deadline)
                        .setRestoring(request))
                .getNode());
    }

    /** Empty if the node has none, or keeps none. */
    public String restoreLabel() throws IOException {
        return askDescription().getRestoreLabel();
    }

    private DescribeResponse askDescription() throws IOException {
        return call("it runs release 1 or 2: use the program of 0.9.0", deadline -> RestoreGrpc.newBlockingStub(
                        channel.get())
                .withDeadline(deadline)
                .describe(DescribeRequest.newBuilder().setChecksAtomicKeys(true).build()));
    }

    /**
     * Stores records, however old they are, and returns when they are durable. With none, it only waits until the node would take some.
     *
     * @param ring the ring by which the keys were placed
     * @param records at most {@link RecordImport#MAX_RECORDS}; together no larger than the node's longest value and 32 KiB, unless there is only one
     * @throws IOException if the node has not taken them all
     */
    public void write(final RingState ring, final List<PeerEntry> records) throws IOException {
        importRecords(ring, records, false, 0);
    }

    /**
     * Like {@link #write}, and tells what has become of each record.
     *
     * @param ring as for {@link #write}
     * @param records as for {@link #write}
     * @param refusesDeleted whether the node must store none of them if one {@link RecordImport#mayBeDeleted}
     * @param backupMs since when the records' backups may lack deletes of the node's cluster, in milliseconds since 1970. The node refuses
     *     plain values once it may have purged the tombstone of such a delete. 0 to write them anyway
     * @return an effect for each record
     * @throws IOException if the node has not taken them all
     */
    public List<RecordImport.Effect> importRecords(
            final RingState ring, final List<PeerEntry> records, final boolean refusesDeleted, final long backupMs)
            throws IOException {
        channel.requireRecentNode();
        final ImportRequest request = ImportRequest.newBuilder()
                .setRefuseDeleted(refusesDeleted)
                .setBackupMs(backupMs)
                .setRingEpoch(ring.epoch())
                .setFingerprint(fingerprintOf(ring))
                .addAllEntries(records.stream().map(RecordMessages::of).toList())
                .build();
        final ImportResponse response = call(TOO_OLD, deadline -> RestoreGrpc.newBlockingStub(channel.get())
                .withDeadline(deadline)
                .importRecords(request));
        sameStore(response.getNode());
        return response.getEffectsList().stream().map(RecordMessages::effectOf).toList();
    }

    /**
     * Takes a step of a reset of the clock, and returns when it is durable.
     *
     * @param ring as for {@link #write}
     * @param step its records are limited as for {@link #write}
     * @throws IOException if the node has not taken it
     */
    public void resetClock(final RingState ring, final ClockResetStep step) throws IOException {
        channel.requireRecentNode();
        final ResetClockRequest request = RecordMessages.messageOf(step)
                .setRingEpoch(ring.epoch())
                .setFingerprint(fingerprintOf(ring))
                .build();
        sameStore(call(TOO_OLD, deadline -> RestoreGrpc.newBlockingStub(channel.get())
                        .withDeadline(deadline)
                        .resetClock(request))
                .getNode());
    }

    private static String fingerprintOf(final RingState ring) {
        return Objects.requireNonNull(ring.fingerprintText(), "the ring has no fingerprint");
    }

    private UUID sameStore(final NodeInfo node) throws IOException {
        final UUID answering = new UUID(node.getIncarnationHigh(), node.getIncarnationLow());
        if (store != null && !store.equals(answering)) {
            throw new IOException("it has lost its store meanwhile");
        }
        store = answering;
        return answering;
    }

    private <T> T call(final String ifUnknown, final Call<T> call) throws IOException {
        final Deadline deadline = Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
        StatusRuntimeException earlier = null;
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
            try {
                channel.verify(deadline);
                final T answer = call.apply(deadline);
                hasAnswered = true;
                return answer;
            } catch (final StatusRuntimeException e) {
                final Status.Code code = e.getStatus().getCode();
                if (!mayPass(code) || deadline.timeRemaining(TimeUnit.MILLISECONDS) <= pauseMs) {
                    // That time has run out says less than why it was spent.
                    throw failure(code == Status.Code.DEADLINE_EXCEEDED && earlier != null ? earlier : e, ifUnknown);
                }
                earlier = e;
                pause(pauseMs);
                if (code == Status.Code.UNAVAILABLE) {
                    channel.redial();
                }
            }
        }
    }

    private boolean mayPass(final Status.Code code) {
        return code == Status.Code.ABORTED
                || code == Status.Code.RESOURCE_EXHAUSTED
                || (code == Status.Code.UNAVAILABLE && hasAnswered);
    }

    private static IOException failure(final StatusRuntimeException e, final String ifUnknown) {
        final Status status = e.getStatus();
        return new IOException(
                switch (status.getCode()) {
                    case UNIMPLEMENTED -> ifUnknown;
                    case ABORTED, FAILED_PRECONDITION -> PeerText.clean(status.getDescription());
                    case PERMISSION_DENIED -> Causes.ofHandshake(status) + ": that needs the role admin";
                    default -> Causes.ofHandshake(status);
                },
                e);
    }

    private static void pause(final long ms) throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(ms);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the node");
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
