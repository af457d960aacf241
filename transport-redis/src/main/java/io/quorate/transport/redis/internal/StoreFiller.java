package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Copies records into a store. Every command checks the store that it goes to: neither end may lose its data meanwhile. */
final class StoreFiller {
    static final String FIRST_PAGE = "0";
    private static final String CHANGED = "its data was lost, or somebody else changes the ring: try again";

    private final OperatorLink target;
    private final byte[] targetId;
    private final ScriptText storeScript;
    private final ScriptText purgeScript;
    private final Predicate<byte[]> isWanted;

    /**
     * Creates a filler.
     *
     * @param target the server to fill
     * @param isWanted whether the store is to have the record of this name
     */
    StoreFiller(final Server target, final Predicate<byte[]> isWanted) {
        this.target = target.link();
        this.targetId = target.marker().requireStore().bytes();
        // A full server would refuse even the records that it has already.
        final boolean hasLimit =
                target.info().field("maxmemory") != null && !target.info().is("maxmemory", "0");
        this.storeScript = hasLimit ? Script.FULL_STORE.with(target.overdraft()) : Script.STORE.usual();
        this.purgeScript = Script.PURGE.with(target.overdraft());
        this.isWanted = isWanted;
    }

    /**
     * Reads the records of a server that match a pattern once, and returns how many copies the fillers have made. Where a
     * target has a newer version, it keeps that.
     */
    static long copyFrom(final Server from, final byte[] pattern, final List<StoreFiller> fillers)
            throws IOException, InterruptedException {
        final OperatorLink source = from.link();
        final StoreId store = from.marker().requireStore();
        long copied = 0;
        Page page = new Page(FIRST_PAGE, ByteBuffer.allocate(0));
        do {
            page = Page.pull(source, store, page.cursor, pattern);
            for (final StoreFiller filler : fillers) {
                copied += filler.copy(source, store, page.records.duplicate());
            }
        } while (!page.cursor.equals(FIRST_PAGE));
        return copied;
    }

    /** The reply of a script that scans. */
    record Page(String cursor, ByteBuffer records) {
        static Page pull(final OperatorLink source, final StoreId store, final String cursor, final byte[] pattern)
                throws IOException, InterruptedException {
            return source.ask(
                    writer -> {
                        MarkerCommands.arguments(Script.PULL.callOnMarker(writer), store.bytes())
                                .text(cursor);
                        MarkerCommands.arguments(writer, pattern);
                    },
                    Page::read);
        }

        static Page read(final RespReply reply) {
            checkStore(reply);
            return new Page(reply.text(0), bytes(reply, 1));
        }
    }

    static boolean checkStore(final RespReply reply) {
        if (reply.isArray() && reply.size() == 1) {
            throw new IllegalStateException(CHANGED);
        }
        return true;
    }

    static ByteBuffer bytes(final RespReply reply, final int index) {
        final ByteBuffer copy = ByteBuffer.allocate(reply.length(index));
        return copy.put(0, reply.buffer(), reply.offset(index), copy.capacity());
    }

    private int copy(final OperatorLink source, final StoreId store, final ByteBuffer page)
            throws IOException, InterruptedException {
        final List<CopiedRecord> records = new ArrayList<>();
        while (page.hasRemaining()) {
            final byte[] name = new byte[page.getInt()];
            final int length = page.getInt();
            page.get(name);
            final ByteBuffer record;
            if (length < 0) {
                record = readLarge(source, store, name);
            } else {
                record = page.slice(page.position(), length);
                page.position(page.position() + length);
            }
            if (record.limit() > 0
                    && Records.state(record, 0, record.limit()) != Records.MALFORMED
                    && isWanted.test(name)) {
                records.add(new CopiedRecord(name, record));
            }
        }
        final int commands = records.stream().mapToInt(CopiedRecord::commands).sum();
        if (commands > 0) {
            store(records, commands);
        }
        return records.size();
    }

    /** A server may evict a script at any time. A record may be stored twice, so the page is then repeated in a form that cannot fail so. */
    private void store(final List<CopiedRecord> records, final int commands) throws IOException, InterruptedException {
        try {
            send(records, commands, ScriptText::call);
        } catch (final OperatorLink.UnknownScriptException e) {
            send(records, commands, (script, writer) -> script.callWithText(writer, ScriptText.KEYS));
        }
    }

    private void send(
            final List<CopiedRecord> records,
            final int commands,
            final BiFunction<ScriptText, RespWriter, RespWriter> call)
            throws IOException, InterruptedException {
        target.ask(
                writer -> records.forEach(record -> record.encode(writer, call, targetId)),
                commands,
                StoreFiller::checkStore);
    }

    private static ByteBuffer readLarge(final OperatorLink source, final StoreId store, final byte[] name)
            throws IOException, InterruptedException {
        return source.ask(
                writer -> MarkerCommands.arguments(writer.command(3).text("MGET"), name)
                        .text(Script.ID_KEY),
                reply -> {
                    if (!store.isSameStore(reply.buffer(), reply.offset(1), reply.length(1))) {
                        throw new IllegalStateException(CHANGED);
                    }
                    return bytes(reply, 0);
                });
    }

    /** A record as another server has it. */
    private final class CopiedRecord {
        private final byte[] name;
        private final ByteBuffer record;

        CopiedRecord(final byte[] name, final ByteBuffer record) {
            this.name = name;
            this.record = record;
        }

        int commands() {
            return Records.purgedCount(record) + (Records.holdsVersion(record) ? 1 : 0);
        }

        /** What clients would send to bring a server to this state. */
        void encode(
                final RespWriter writer, final BiFunction<ScriptText, RespWriter, RespWriter> call, final byte[] id) {
            for (int i = 0; i < Records.purgedCount(record); i++) {
                key(call.apply(purgeScript, writer), id)
                        .begin(Records.VERSION_BYTES)
                        .part(record, Records.purgedOffset(i), Records.VERSION_BYTES)
                        .end();
            }
            if (Records.holdsVersion(record)) {
                final int valueOffset = Records.valueOffset(record, 0);
                final int length = record.limit() - valueOffset;
                key(call.apply(storeScript, writer), id).begin(Records.HEADER_BYTES + length);
                Records.writeHeader(writer, record.getLong(0), record.getLong(Long.BYTES), Records.isTombstone(record));
                writer.part(record, valueOffset, length).end().text(Records.lastIndex(false));
            }
        }

        private RespWriter key(final RespWriter writer, final byte[] id) {
            return MarkerCommands.arguments(
                    MarkerCommands.arguments(writer, name).text(Script.ID_KEY), id);
        }
    }
}
