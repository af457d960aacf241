package io.quorate.ringsource.internal;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.quorate.internal.files.Excerpt;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The text form of a ring, in JSON that people can read.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Guarantee.</b> A field that this version does not know is an error: a ring that is only
 * half understood would place keys wrongly.
 */
public final class RingDocument {
    /** Longest text of a ring, in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    private static final int FORMAT = 1;
    private static final String WHOLE = "a whole number";
    private static final String TIME = "a time such as 2027-01-05T11:00:00Z";
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    private static final Set<String> FIELDS = Set.of(
            "format",
            "epoch",
            "changed",
            "replicas",
            "linearizablePuts",
            "hash",
            "hashKeyDigest",
            "vnodesPerWeight",
            "members",
            "formerMembers");
    private static final Set<String> MEMBER_FIELDS = Set.of("name", "address", "weight", "zone");

    private RingDocument() {}

    /**
     * Formats a ring.
     *
     * @param ring a ring with a fingerprint
     * @return its text
     * @throws IllegalArgumentException if the text would have more than {@link #MAX_BYTES}
     */
    public static String format(final RingState ring) {
        final String fingerprintText = ring.fingerprintText();
        if (fingerprintText == null) {
            throw new IllegalArgumentException("the ring has no fingerprint: only rings of Quorate nodes can be kept");
        }
        final RingFingerprint fingerprint = RingFingerprint.parse(fingerprintText);
        final JsonObject out = new JsonObject();
        out.addProperty("format", FORMAT);
        out.addProperty("epoch", ring.epoch());
        out.addProperty("changed", Instant.ofEpochMilli(ring.updatedAtMs()).toString());
        out.addProperty("replicas", fingerprint.replicationFactor());
        out.addProperty("linearizablePuts", fingerprint.linearizablePuts());
        out.addProperty("hash", fingerprint.hashName());
        if (fingerprint.hashKeyDigest() != 0) {
            out.addProperty("hashKeyDigest", HexFormat.of().toHexDigits(fingerprint.hashKeyDigest()));
        }
        out.addProperty("vnodesPerWeight", fingerprint.vnodesPerWeight());
        out.add("members", membersOf(ring.nodes()));
        if (!ring.former().isEmpty()) {
            out.add("formerMembers", membersOf(ring.former()));
        }
        final String text = GSON.toJson(out) + "\n";
        if (text.length() > MAX_BYTES) {
            throw new IllegalArgumentException("a ring of " + ring.members().size() + " members takes " + text.length()
                    + " bytes as text, limit " + MAX_BYTES);
        }
        return text;
    }

    /**
     * Reads a ring.
     *
     * @param text its text
     * @return the ring
     * @throws IOException if the text is malformed, or of a later version
     */
    public static RingState parse(final String text) throws IOException {
        try {
            final JsonObject in = JsonParser.parseString(text).getAsJsonObject();
            final int format = whole(in, "format");
            if (format != FORMAT) {
                throw new IOException("the ring has format " + format + ", this version reads " + FORMAT
                        + ": use a later version of Quorate");
            }
            checkFields(in, FIELDS);
            final List<NodeDescriptor> members = nodesOf(field(in, "members"));
            final List<NodeDescriptor> former =
                    in.has("formerMembers") ? nodesOf(field(in, "formerMembers")) : List.of();
            final RingFingerprint settings = new RingFingerprint(
                    field(in, "hash").getAsString(),
                    in.has("hashKeyDigest")
                            ? HexFormat.fromHexDigitsToLong(
                                    field(in, "hashKeyDigest").getAsString())
                            : 0,
                    whole(in, "vnodesPerWeight"),
                    0,
                    whole(in, "replicas"),
                    field(in, "linearizablePuts").getAsBoolean());
            return new RingState(
                    false,
                    read(in, "epoch", WHOLE, value -> value.getAsBigDecimal().longValueExact()),
                    null,
                    members.stream().map(node -> new RingMember(node, true)).toList(),
                    former,
                    settings.withMembers(members, former).text(),
                    read(in, "changed", TIME, value -> Instant.parse(value.getAsString())
                            .toEpochMilli()),
                    null);
        } catch (final JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw new IOException("the ring cannot be read: " + Excerpt.of(String.valueOf(e.getMessage())), e);
        }
    }

    private static JsonArray membersOf(final List<NodeDescriptor> nodes) {
        final JsonArray members = new JsonArray();
        for (final NodeDescriptor node : nodes) {
            final JsonObject member = new JsonObject();
            member.addProperty("name", node.name());
            if (!node.address().equals(node.name())) {
                member.addProperty("address", node.address());
            }
            member.addProperty("weight", node.weight());
            if (!node.zone().isEmpty()) {
                member.addProperty("zone", node.zone());
            }
            members.add(member);
        }
        return members;
    }

    private static List<NodeDescriptor> nodesOf(final JsonElement members) {
        final List<NodeDescriptor> nodes = new ArrayList<>();
        for (final JsonElement member : members.getAsJsonArray()) {
            nodes.add(memberOf(member.getAsJsonObject()));
        }
        return nodes;
    }

    private static NodeDescriptor memberOf(final JsonObject member) {
        checkFields(member, MEMBER_FIELDS);
        final String name = field(member, "name").getAsString();
        return new NodeDescriptor(
                name,
                member.has("address") ? field(member, "address").getAsString() : name,
                member.has("weight") ? whole(member, "weight") : 1,
                member.has("zone") ? field(member, "zone").getAsString() : "");
    }

    static JsonElement field(final JsonObject in, final String name) {
        final JsonElement value = in.get(name);
        if (value == null) {
            throw new IllegalArgumentException("it has no field \"" + name + "\"");
        }
        if (value.isJsonNull()) {
            throw new IllegalArgumentException("its field \"" + name + "\" is null");
        }
        return value;
    }

    private static int whole(final JsonObject in, final String name) {
        return read(in, name, WHOLE, value -> value.getAsBigDecimal().intValueExact());
    }

    private static <T> T read(
            final JsonObject in, final String name, final String kind, final Function<JsonElement, T> reader) {
        final JsonElement value = field(in, name);
        try {
            return reader.apply(value);
        } catch (final ArithmeticException | NumberFormatException | DateTimeParseException e) {
            throw new IllegalArgumentException("its field \"" + name + "\" is not " + kind, e);
        }
    }

    private static void checkFields(final JsonObject in, final Set<String> known) {
        for (final String name : in.keySet()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("it has a field \"" + name + "\", which this version does not know");
            }
        }
    }
}
