package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A table of a Cassandra cluster under load.
 *
 * <p>Uses Apache's driver, as users do. It needs several KB and some 30 µs per operation; a protocol of our own would cost less, but not tell
 * what users of the driver get.
 */
final class CassandraTarget implements Target {

    /** Cassandra takes keys of 64 KiB and, unless it is told otherwise, writes of up to half a commit log segment: 16 MiB. */
    private static final Capabilities CAPABILITIES = new Capabilities(true, true, 65_535, 8 << 20);

    private static final long CLOSE_S = 5;

    private final TargetConfig config;
    private final Level reads;
    private final Level writes;
    private final boolean lwt;
    private final Schema schema;
    private volatile @Nullable CqlSession session;
    private volatile @Nullable Statements statements;
    private volatile Promise promise = Promise.EVENTUAL;
    private volatile Map<String, String> facts = Map.of();

    CassandraTarget(final TargetConfig config) {
        this.config = config;
        final String both = config.text(CassandraTargetProvider.CONSISTENCY);
        Level.parse(CassandraTargetProvider.CONSISTENCY.name(), both);
        final String forReads = config.text(CassandraTargetProvider.READ);
        final String forWrites = config.text(CassandraTargetProvider.WRITE);
        this.reads = Level.parse(CassandraTargetProvider.READ.name(), forReads.isEmpty() ? both : forReads);
        this.writes = Level.parse(CassandraTargetProvider.WRITE.name(), forWrites.isEmpty() ? both : forWrites);
        this.lwt = config.flag(CassandraTargetProvider.LWT);
        if (lwt && !forReads.isEmpty()) {
            throw new IllegalArgumentException(
                    "with lwt=true all gets have the level serial: leave out read-consistency=" + forReads);
        }
        if (!config.path().isEmpty()) {
            throw new IllegalArgumentException("leave out /" + config.path() + ", or use keyspace=" + config.path()
                    + " for the name of the keyspace");
        }
        this.schema = new Schema(config);
        Sessions.check(config);
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        try {
            final CqlSession opened = Sessions.open(config);
            session = opened;
            schema.prepare(opened);
            statements = Statements.prepare(opened, schema.table(), reads, writes, lwt);
            if (lwt) {
                promise = Promise.LINEARIZABLE;
            } else if (reads.overlaps(writes, schema.localReplicas(), schema.allReplicas())) {
                promise = Promise.REGULAR;
            }
            facts = schema.describe(
                    opened,
                    lwt ? "serial" : reads.urlName(),
                    writes.urlName() + (lwt ? ", lightweight transactions" : ""));
        } catch (final DriverException | IllegalStateException | IllegalArgumentException e) {
            final Throwable cause = Failures.cause(e);
            throw new TargetException(config + ": " + Failures.text(cause), e);
        }
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    /** Without transactions, regular if gets and writes meet in a replica: every key is written by one client, so by one clock. */
    @Override
    public Promise promise() {
        return promise;
    }

    @Override
    public Map<String, String> facts() {
        return facts;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        final CqlSession opened = session;
        final Statements prepared = statements;
        if (opened == null || prepared == null) {
            throw new IllegalStateException("not connected");
        }
        return new CassandraCall(opened, prepared, lwt, completion);
    }

    @Override
    public void close() {
        final CqlSession opened = session;
        if (opened == null) {
            return;
        }
        try {
            opened.forceCloseAsync().toCompletableFuture().get(CLOSE_S, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException e) {
            config.events().event("client-warning", null, "the driver did not close: " + Failures.text(e));
        }
    }
}
