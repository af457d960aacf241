package io.quorate.comparison.internal.jobs;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.google.common.net.HostAndPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Cassandra's Java driver at {@code QUORUM}, with prepared statements. Claims and locks are lightweight transactions. */
final class CassandraStore implements BasicStore {
    /** So long that no call fails while the servers still compile their code. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final CqlSession session;
    private final PreparedStatement get;
    private final PreparedStatement put;
    private final PreparedStatement claim;
    private final PreparedStatement lock;
    private final PreparedStatement unlock;

    CassandraStore(final String seed) {
        final HostAndPort address = HostAndPort.fromString(seed);
        session = CqlSession.builder()
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                        .build())
                .addContactPoint(new InetSocketAddress(address.getHost(), address.getPort()))
                .withLocalDatacenter("datacenter1")
                .build();
        session.execute(
                "CREATE KEYSPACE jobs WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3}");
        for (final String table : new String[] {"plain", "claims", "locks"}) {
            session.execute("CREATE TABLE jobs." + table + " (name text PRIMARY KEY, value text)");
        }
        get = session.prepare("SELECT value FROM jobs.plain WHERE name = ?");
        put = session.prepare("INSERT INTO jobs.plain (name, value) VALUES (?, ?)");
        claim = session.prepare("INSERT INTO jobs.claims (name, value) VALUES (?, ?) IF NOT EXISTS");
        lock = session.prepare("INSERT INTO jobs.locks (name, value) VALUES (?, ?) IF NOT EXISTS USING TTL "
                + Store.SHORT_TTL.toSeconds());
        unlock = session.prepare("DELETE FROM jobs.locks WHERE name = ? IF value = ?");
    }

    @Override
    public @Nullable String get(final String key) {
        final Row row = session.execute(get.bind(key)).one();
        return row == null ? null : row.getString(0);
    }

    @Override
    public void put(final String key, final String value) {
        session.execute(put.bind(key, value));
    }

    @Override
    public boolean claim(final String key, final String value) {
        return session.execute(claim.bind(key, value)).wasApplied();
    }

    @Override
    public boolean lockAndUnlock(final String key) {
        final String owner = Long.toHexString(ThreadLocalRandom.current().nextLong());
        return session.execute(lock.bind(key, owner)).wasApplied()
                && session.execute(unlock.bind(key, owner)).wasApplied();
    }

    @Override
    public void close() {
        session.close();
    }
}
