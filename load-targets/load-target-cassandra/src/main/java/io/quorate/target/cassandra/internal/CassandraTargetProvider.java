package io.quorate.target.cassandra.internal;

import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.OptionalInt;

/**
 * Creates load targets for {@code cassandra://host:port,...}.
 *
 * <p><b>Threads.</b> Any; nothing blocks.
 */
public final class CassandraTargetProvider implements TargetProvider {

    static final TargetOption KEYSPACE = new TargetOption("keyspace", "quorate", "the keyspace of the table");
    static final TargetOption TABLE =
            new TargetOption("table", "load", "the table, with the columns k blob PRIMARY KEY and v blob");
    static final TargetOption CREATE =
            new TargetOption("create", "false", "true: creates keyspace and table if they do not exist");
    static final TargetOption REPLICATION = new TargetOption(
            "replication", "", "replicas of a new keyspace; by default 3, or one per node if there are fewer nodes");
    static final TargetOption DC = new TargetOption("dc", "", "the local data centre; by default that of the servers");
    static final TargetOption CONSISTENCY = new TargetOption(
            "consistency", "quorum", "the level of gets and writes: " + String.join(", ", Level.names()));
    static final TargetOption READ =
            new TargetOption("read-consistency", "", "the level of gets; overrides consistency");
    static final TargetOption WRITE =
            new TargetOption("write-consistency", "", "the level of writes; overrides consistency");
    static final TargetOption LWT = new TargetOption(
            "lwt", "false", "true: writes are lightweight transactions, and gets have the level serial");

    /** Creates a provider. */
    public CassandraTargetProvider() {
        // For ServiceLoader.
    }

    @Override
    public List<String> schemes() {
        return List.of("cassandra");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(9042);
    }

    @Override
    public String description() {
        return "a table of Cassandra 4 or newer, with Apache's Java driver";
    }

    @Override
    public String promises() {
        return "linearizable with lwt=true; regular if gets and writes meet in a replica, as with quorum; otherwise"
                + " gets may be old";
    }

    @Override
    public List<TargetOption> options() {
        return List.of(KEYSPACE, TABLE, CREATE, REPLICATION, DC, CONSISTENCY, READ, WRITE, LWT);
    }

    @Override
    public Target create(final TargetConfig config) {
        return new CassandraTarget(config);
    }
}
