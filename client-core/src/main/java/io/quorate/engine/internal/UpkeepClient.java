package io.quorate.engine.internal;

import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.transport.Transport;
import java.util.List;

/** Lends an engine to its transport's {@link Upkeep}. */
record UpkeepClient(Engine engine, GuardedListener listener) implements Upkeep.Client {

    /** Returns what ends it. */
    Runnable begin(final Transport transport, final Env env) {
        final Upkeep upkeep = transport.unwrap(Upkeep.class);
        return upkeep == null ? () -> {} : upkeep.begin(this, env);
    }

    @Override
    public List<NodeDescriptor> members() {
        return ProvenMembers.of(engine.nodes());
    }

    @Override
    public RingConfig placement() {
        return engine.replication().ring();
    }

    @Override
    public void warn(final String warning) {
        listener.onConfigurationWarning(warning);
    }
}
