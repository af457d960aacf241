package io.quorate.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The value of a session's key.
 *
 * @param timeout negative for none
 * @param movedTo the key of the session's next ID; empty while this ID is alive
 * @param attributes serialized one by one, so that a merge runs no code of the application
 */
record StoredSession(
        Instant created,
        Instant accessed,
        Duration timeout,
        String movedTo,
        Owner owner,
        Map<String, byte[]> attributes) {

    /** The value of a change that removes its attribute. */
    static final byte[] REMOVED = {};

    /** A request that began under an old ID can log out for so long. */
    static final Duration FORWARDING = Duration.ofMinutes(10);

    /** The value of an owner's attributes: an empty string in Java serialization, which every instance can read. */
    private static final byte[] OWNER_VALUE = HexFormat.of().parseHex("aced0005740000");

    private static final int FORMAT = 1;
    private static final Duration LONGEST_RENEWAL_GAP = Duration.ofMinutes(1);
    private static final Duration FOREVER = Duration.ofDays(36_000);

    boolean isAlive() {
        return movedTo.isEmpty();
    }

    /** An access within this time of the stored one is not written. */
    Duration renewalGap() {
        return Collections.min(List.of(finiteTimeout().dividedBy(10), LONGEST_RENEWAL_GAP));
    }

    /** Covers the accesses that are not written, so that they cannot make a session end early. */
    Duration ttl() {
        return isAlive() ? finiteTimeout().plus(renewalGap()).plusMillis(1) : FORWARDING;
    }

    Duration finiteTimeout() {
        return timeout.isNegative() || timeout.compareTo(FOREVER) > 0 ? FOREVER : timeout;
    }

    StoredSession with(final Instant access, final @Nullable Duration newTimeout, final Map<String, byte[]> changes) {
        final Map<String, byte[]> merged = new TreeMap<>(attributes);
        merged.putAll(changes);
        merged.values().removeIf(value -> value.length == 0);
        final Instant latest = access.isAfter(accessed) ? access : accessed;
        return new StoredSession(created, latest, newTimeout == null ? timeout : newTimeout, movedTo, owner, merged);
    }

    StoredSession withMovedTo(final String key) {
        return new StoredSession(created, accessed, timeout, key, owner, attributes);
    }

    StoredSession withOwner(final Owner next) {
        return new StoredSession(created, accessed, timeout, movedTo, next, attributes);
    }

    byte[] encode() {
        final Map<String, byte[]> all = new TreeMap<>(attributes);
        owner.attributes().forEach(name -> all.put(name, OWNER_VALUE));
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(FORMAT);
            out.writeLong(created.toEpochMilli());
            out.writeLong(accessed.toEpochMilli());
            out.writeLong(TimeUnit.MILLISECONDS.convert(timeout));
            out.writeUTF(movedTo);
            for (final Map.Entry<String, byte[]> attribute : all.entrySet()) {
                out.writeUTF(attribute.getKey());
                out.writeInt(attribute.getValue().length);
                out.write(attribute.getValue());
            }
        } catch (final IOException e) {
            throw new IllegalArgumentException("the name of a session attribute exceeds 65,535 bytes: shorten it", e);
        }
        return bytes.toByteArray();
    }

    static StoredSession decode(final byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.read() != FORMAT) {
                throw new IOException("unknown format");
            }
            final Instant created = Instant.ofEpochMilli(in.readLong());
            final Instant accessed = Instant.ofEpochMilli(in.readLong());
            final Duration timeout = Duration.ofMillis(in.readLong());
            final String movedTo = in.readUTF();
            final Map<String, byte[]> attributes = new TreeMap<>();
            while (in.available() > 0) {
                final String name = in.readUTF();
                // Unlike a new array, this allocates no more than the value has.
                attributes.put(name, in.readNBytes(in.readInt()));
            }
            final Owner owner = Owner.in(attributes);
            attributes.keySet().removeIf(Owner::isAttribute);
            return new StoredSession(created, accessed, timeout, movedTo, owner, attributes);
        } catch (final IOException e) {
            throw new IllegalArgumentException("the key holds no session of format " + FORMAT, e);
        }
    }
}
