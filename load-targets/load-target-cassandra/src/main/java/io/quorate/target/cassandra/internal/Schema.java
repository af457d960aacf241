package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The table of a load: finds or creates it, and says how it is replicated and stored. */
final class Schema {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]{0,47}");
    private static final int MAX_REPLICAS = 100;
    private static final int USUAL_REPLICAS = 3;

    private final TargetConfig config;
    private final String keyspace;
    private final String name;
    private final boolean mayCreate;
    private final int askedReplicas;
    private int localReplicas;
    private int allReplicas;

    Schema(final TargetConfig config) {
        this.config = config;
        this.keyspace = name(config, CassandraTargetProvider.KEYSPACE);
        this.name = name(config, CassandraTargetProvider.TABLE);
        this.mayCreate = config.flag(CassandraTargetProvider.CREATE);
        this.askedReplicas = config.text(CassandraTargetProvider.REPLICATION).isEmpty()
                ? 0
                : config.number(CassandraTargetProvider.REPLICATION, 1, MAX_REPLICAS);
    }

    private static String name(final TargetConfig config, final TargetOption option) {
        final String name = config.text(option);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    option.name() + "=" + name + " must begin with a letter and have up to 48 letters, digits and _");
        }
        return name;
    }

    /** The table's full name. */
    String table() {
        return keyspace + "." + name;
    }

    int localReplicas() {
        return localReplicas;
    }

    int allReplicas() {
        return allReplicas;
    }

    /** Finds or creates the table, and reads its number of replicas. */
    void prepare(final CqlSession session) {
        final String dc = localDc(session);
        // Even with IF NOT EXISTS, a role needs the right to create what exists already.
        if (mayCreate && keyspaceWithTable(session).isEmpty()) {
            if (keyspace(session).isEmpty()) {
                createKeyspace(session, dc);
            }
            create(session, "CREATE TABLE IF NOT EXISTS " + table() + " (k blob PRIMARY KEY, v blob)");
            session.refreshSchema();
        }
        final KeyspaceMetadata found = keyspaceWithTable(session)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no table " + table() + ": add create=true to create it, or name another"));
        for (final Map.Entry<String, String> entry : found.getReplication().entrySet()) {
            if (!entry.getKey().equals("class")) {
                // With transient replication, the factor has the form "all/transient".
                final int replicas = Integer.parseInt(entry.getValue().split("/", 2)[0]);
                allReplicas += replicas;
                localReplicas +=
                        entry.getKey().equals(dc) || entry.getKey().equals("replication_factor") ? replicas : 0;
            }
        }
    }

    private Optional<KeyspaceMetadata> keyspace(final CqlSession session) {
        return session.getMetadata().getKeyspace(CqlIdentifier.fromCql(keyspace));
    }

    private Optional<KeyspaceMetadata> keyspaceWithTable(final CqlSession session) {
        return keyspace(session)
                .filter(known -> known.getTable(CqlIdentifier.fromCql(name)).isPresent());
    }

    private void createKeyspace(final CqlSession session, final String dc) {
        final long nodes = session.getMetadata().getNodes().values().stream()
                .filter(node -> dc.equals(node.getDatacenter()))
                .count();
        final long replicas = askedReplicas > 0 ? askedReplicas : Math.min(USUAL_REPLICAS, nodes);
        create(
                session,
                "CREATE KEYSPACE IF NOT EXISTS " + keyspace
                        + " WITH replication = {'class': 'NetworkTopologyStrategy', '" + dc.replace("'", "''")
                        + "': " + replicas + "}");
    }

    private void create(final CqlSession session, final String statement) {
        session.execute(SimpleStatement.newInstance(statement).setTimeout(config.connectTimeout()));
    }

    private String localDc(final CqlSession session) {
        final String asked = config.text(CassandraTargetProvider.DC);
        if (!asked.isEmpty()) {
            return asked;
        }
        final Row local =
                session.execute("SELECT data_center FROM system.local").one();
        final String found = local == null ? null : local.getString(0);
        if (found == null) {
            throw new IllegalArgumentException("the server does not report its data centre: set dc=NAME");
        }
        return found;
    }

    Map<String, String> describe(final CqlSession session, final String reads, final String writes) {
        final Map<String, String> facts = new TreeMap<>();
        final TreeSet<String> versions = new TreeSet<>();
        for (final Node node : session.getMetadata().getNodes().values()) {
            versions.add(String.valueOf(node.getCassandraVersion()));
        }
        facts.put("version", String.join(", ", versions));
        facts.put("members", Integer.toString(session.getMetadata().getNodes().size()));
        facts.put("table", table());
        facts.put("reads", reads);
        facts.put("writes", writes);
        keyspace(session).ifPresent(found -> {
            facts.put(
                    "replication",
                    new TreeMap<>(found.getReplication()).toString().replace("org.apache.cassandra.locator.", ""));
            found.getTable(CqlIdentifier.fromCql(name)).ifPresent(table -> addOptions(table, facts));
        });
        facts.put("persistence", persistence(session));
        return Map.copyOf(facts);
    }

    private static void addOptions(final TableMetadata table, final Map<String, String> facts) {
        final Object speculative = table.getOptions().get(CqlIdentifier.fromInternal("speculative_retry"));
        if (speculative != null) {
            facts.put("server-speculative-retry", speculative.toString());
        }
    }

    /** When the commit log of the server that answers is synced. */
    private static String persistence(final CqlSession session) {
        final Map<String, String> settings = new TreeMap<>();
        try {
            session.execute("SELECT name, value FROM system_views.settings")
                    .forEach(row -> settings.put(String.valueOf(row.getString(0)), String.valueOf(row.getString(1))));
        } catch (final DriverException e) {
            // The role may not read the table, or the server has none. The load does not depend on it.
            return "unknown";
        }
        final String sync = settings.getOrDefault("commitlog_sync", "unknown");
        return "commit log, sync " + sync
                + (sync.equals("periodic")
                        ? " every "
                                + settings.getOrDefault(
                                        "commitlog_sync_period",
                                        settings.getOrDefault("commitlog_sync_period_in_ms", "?") + " ms")
                        : "");
    }
}
