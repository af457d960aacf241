package io.quorate.target.hazelcast.internal;

import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.OptionalInt;

/**
 * Creates load targets for {@code hazelcast://host:port,...}.
 *
 * <p><b>Threads.</b> Any; nothing blocks.
 */
public final class HazelcastTargetProvider implements TargetProvider {

    static final int MAX_BACKUPS = 6;

    static final TargetOption CLUSTER =
            new TargetOption("cluster", "dev", "the cluster name configured on the members");
    static final TargetOption MAP = new TargetOption("map", "quorate", "the IMap to use");
    static final TargetOption BACKUPS = new TargetOption(
            "backups",
            "",
            "synchronous backups of the map, 0 to 6; applies only if the load is the first to use the map. By default,"
                    + " the members decide");
    static final TargetOption ASYNC_BACKUPS = new TargetOption(
            "async-backups", "0", "asynchronous backups of the map, 0 to 6; has an effect only together with backups");
    static final TargetOption RETRIES = new TargetOption(
            "retries",
            "false",
            "true: Hazelcast's client retries refused operations and lost gets until the deadline; false: each"
                    + " operation is sent once");

    /** Creates a provider. */
    public HazelcastTargetProvider() {
        // For ServiceLoader.
    }

    @Override
    public List<String> schemes() {
        return List.of("hazelcast");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(5701);
    }

    @Override
    public String description() {
        return "an IMap of Hazelcast 5, with Hazelcast's own client";
    }

    @Override
    public String promises() {
        return "linearizable while members fail one by one and see each other";
    }

    @Override
    public List<TargetOption> options() {
        return List.of(CLUSTER, MAP, BACKUPS, ASYNC_BACKUPS, RETRIES);
    }

    @Override
    public Target create(final TargetConfig config) {
        return new HazelcastTarget(config);
    }
}
