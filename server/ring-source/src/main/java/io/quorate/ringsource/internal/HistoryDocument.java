package io.quorate.ringsource.internal;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.quorate.internal.files.Excerpt;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.StoreRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * The text form of a cluster's history, in JSON. It is a document of its own beside the ring, because older releases refuse a ring with fields
 * that they do not know.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Guarantee.</b> Unknown fields are skipped. A new field that
 * readers must understand needs a new format version.
 */
public final class HistoryDocument {
    private static final int FORMAT = 1;
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private HistoryDocument() {}

    /**
     * Formats a record.
     *
     * @param record the record
     * @return its text
     */
    public static String format(final HistoryRecord record) {
        final ClusterHistory history = record.history();
        final JsonObject out = new JsonObject();
        out.addProperty("format", FORMAT);
        out.addProperty("history", history.id().toString());
        out.addProperty("origin", history.origin().name().toLowerCase(Locale.ROOT));
        out.addProperty("writeQuorum", history.writeQuorum());
        out.addProperty("purgedUpTo", HexFormat.of().toHexDigits(history.purgedUpTo()));
        out.addProperty("lossAcceptedMs", history.lossAcceptedMs());
        out.addProperty("allowsAtomicKeys", history.allowsAtomicKeys());
        if (history.plainPurgedUpTo() != 0 && history.plainPurgedUpTo() != history.purgedUpTo()) {
            out.addProperty("plainPurgedUpTo", HexFormat.of().toHexDigits(history.plainPurgedUpTo()));
        }
        if (history.confirmedFloor() != 0) {
            out.addProperty("confirmedFloor", HexFormat.of().toHexDigits(history.confirmedFloor()));
        }
        if (history.clockReset() != 0) {
            out.addProperty("clockReset", HexFormat.of().toHexDigits(history.clockReset()));
        }
        final JsonArray stores = new JsonArray();
        for (final StoreRecord store : record.stores()) {
            final JsonObject one = new JsonObject();
            one.addProperty("member", store.member());
            one.addProperty("store", new UUID(store.high(), store.low()).toString());
            one.addProperty("generation", store.generation());
            one.addProperty("startCount", store.startCount());
            one.addProperty("start", HexFormat.of().toHexDigits(store.start()));
            stores.add(one);
        }
        out.add("stores", stores);
        return GSON.toJson(out) + "\n";
    }

    /**
     * Reads a record.
     *
     * @param text its text
     * @return the record
     * @throws IOException if the text is malformed, or of a later format
     */
    public static HistoryRecord parse(final String text) throws IOException {
        try {
            final JsonObject in = JsonParser.parseString(text).getAsJsonObject();
            final int format = RingDocument.field(in, "format").getAsInt();
            if (format != FORMAT) {
                throw new IOException("the history has format " + format + ", this version reads " + FORMAT
                        + ": use a later version of Quorate");
            }
            final List<StoreRecord> stores = new ArrayList<>();
            for (final JsonElement store : RingDocument.field(in, "stores").getAsJsonArray()) {
                stores.add(storeOf(store.getAsJsonObject()));
            }
            return new HistoryRecord(
                    new ClusterHistory(
                            UUID.fromString(textOf(in, "history")),
                            ClusterHistory.Origin.valueOf(textOf(in, "origin").toUpperCase(Locale.ROOT)),
                            RingDocument.field(in, "writeQuorum").getAsInt(),
                            HexFormat.fromHexDigitsToLong(textOf(in, "purgedUpTo")),
                            RingDocument.field(in, "lossAcceptedMs").getAsLong(),
                            in.has("allowsAtomicKeys")
                                    && in.get("allowsAtomicKeys").getAsBoolean(),
                            optionalTimestamp(in, "plainPurgedUpTo"),
                            optionalTimestamp(in, "confirmedFloor"),
                            optionalTimestamp(in, "clockReset")),
                    stores);
        } catch (final JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw new IOException(
                    "the history cannot be read: " + Excerpt.of(String.valueOf(e.getMessage()))
                            + "; delete it while the nodes run on their own data directories, and they write it again",
                    e);
        }
    }

    private static StoreRecord storeOf(final JsonObject in) {
        final UUID store = UUID.fromString(textOf(in, "store"));
        return new StoreRecord(
                textOf(in, "member"),
                store.getMostSignificantBits(),
                store.getLeastSignificantBits(),
                RingDocument.field(in, "generation").getAsInt(),
                RingDocument.field(in, "startCount").getAsLong(),
                HexFormat.fromHexDigitsToLong(textOf(in, "start")));
    }

    private static String textOf(final JsonObject in, final String name) {
        return RingDocument.field(in, name).getAsString();
    }

    private static long optionalTimestamp(final JsonObject in, final String name) {
        return in.has(name) ? HexFormat.fromHexDigitsToLong(textOf(in, name)) : 0;
    }
}
