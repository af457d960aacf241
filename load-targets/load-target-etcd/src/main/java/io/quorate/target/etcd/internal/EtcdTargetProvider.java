package io.quorate.target.etcd.internal;

import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.OptionalInt;

/**
 * Creates load targets for {@code etcd://host:port,...}.
 *
 * <p><b>Threads.</b> Any; nothing blocks.
 */
public final class EtcdTargetProvider implements TargetProvider {

    static final TargetOption SERIALIZABLE = new TargetOption(
            "serializable",
            "false",
            "true: members answer gets from their local data, which can be stale; false: gets are linearizable");
    static final TargetOption PREFIX = new TargetOption(
            "prefix", "quorate/", "prefix of all keys of the load, which keeps them apart from others");

    /** Creates a provider. */
    public EtcdTargetProvider() {
        // For ServiceLoader.
    }

    @Override
    public List<String> schemes() {
        return List.of("etcd");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(EtcdOptions.DEFAULT_PORT);
    }

    @Override
    public String description() {
        return "etcd 3.4 or newer, over gRPC";
    }

    @Override
    public String promises() {
        return "linearizable; with serializable=true gets may be stale";
    }

    @Override
    public List<TargetOption> options() {
        return List.of(SERIALIZABLE, PREFIX);
    }

    @Override
    public Target create(final TargetConfig config) {
        return new EtcdTarget(config);
    }
}
