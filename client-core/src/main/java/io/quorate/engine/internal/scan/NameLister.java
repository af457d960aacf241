package io.quorate.engine.internal.scan;

import io.quorate.engine.Replication;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import java.io.IOException;
import java.util.List;

/** What {@code Transport.unwrap} gives for replicas that keep their keys in no order, and so have no pages. */
public interface NameLister {
    /** Takes the names of a listing. */
    interface Visitor {
        /** Takes the name of a record, as in {@code AtomicNames}, and whether that may hold a value. */
        void visit(byte[] name, boolean mayHaveValue);

        /**
         * Follows the names of each page.
         *
         * @param member the address that the page has come from
         * @return false to ask for a pause
         * @throws InterruptedException to end the listing at once
         */
        boolean endPage(String member) throws InterruptedException;
    }

    /** Names each record that has a value throughout, some of them several times. Between two calls it holds no thread and no connection. */
    interface Names {
        /**
         * Goes on from the last pause, or from the start after a failure. It blocks.
         *
         * @return true at the end, and false at a pause
         * @throws IOException if too few members can be read to the end
         */
        boolean resume(List<NodeDescriptor> members, Visitor visitor) throws IOException, InterruptedException;
    }

    /** Does not block. */
    Names list(Replication replication, Env env);
}
