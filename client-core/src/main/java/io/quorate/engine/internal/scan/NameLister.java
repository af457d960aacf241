package io.quorate.engine.internal.scan;

import io.quorate.engine.Replication;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import java.io.IOException;
import java.util.List;

/** What {@code Transport.unwrap} gives for replicas that keep their keys in no order, and so have no pages. */
public interface NameLister {
    /** Takes the name of a record, as in {@code AtomicNames}, and whether that may hold a value. */
    interface Visitor {
        void visit(byte[] name, boolean mayHaveValue) throws InterruptedException;
    }

    /**
     * Names each record that has a value throughout, some of them several times. It blocks.
     *
     * @throws IOException if too few members can be read to the end
     */
    void list(List<NodeDescriptor> members, Replication replication, Env env, Visitor visitor)
            throws IOException, InterruptedException;
}
