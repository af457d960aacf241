package io.quorate.engine.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import java.util.List;

/** What {@code Transport.unwrap} gives for replicas that do not clean up by themselves, so that their clients have to. */
public interface Upkeep {

    /** What the work needs of its client. Any thread may ask. */
    interface Client {
        /** Empty until the client has connected. */
        List<NodeDescriptor> members();

        RingConfig placement();

        /** Tells the user. */
        void warn(String warning);
    }

    /** Begins the work on a thread of its own. Returns what ends it. */
    Runnable begin(Client client, Env env);
}
