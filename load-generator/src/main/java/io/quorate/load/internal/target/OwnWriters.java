package io.quorate.load.internal.target;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The writer ids of a load's clients, to tell their versions from those of other programs.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None per operation.
 */
final class OwnWriters {
    private final List<Writer> writers = new CopyOnWriteArrayList<>();

    Writer add() {
        final Writer writer = new Writer();
        writers.add(writer);
        return writer;
    }

    /** One client. Its id shows only in the result of a write. */
    final class Writer {
        private volatile boolean hasBegun;
        private volatile long id;

        void beginsWrite() {
            if (!hasBegun) {
                hasBegun = true;
            }
        }

        void wroteAs(final long writerId) {
            if (id != writerId) {
                id = writerId;
            }
        }

        /** Whether an id is certainly of no client of the load. Others can meet a client's first version before it has its result. */
        boolean isStranger(final long writerId) {
            for (int i = 0; i < writers.size(); i++) {
                final Writer each = writers.get(i);
                final long known = each.id;
                if (known == writerId || (known == 0 && each.hasBegun)) {
                    return false;
                }
            }
            return true;
        }
    }
}
