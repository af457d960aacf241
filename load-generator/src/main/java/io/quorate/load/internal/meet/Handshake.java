package io.quorate.load.internal.meet;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The first message that a generator sends to shard 1.
 *
 * @param token shared by all generators of one load; may be empty
 * @param shard number of the generator, from 1
 * @param shards how many there are
 */
record Handshake(String token, String version, int shard, int shards) {
    private static final int MAGIC = 0x514D4554;

    void write(final DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeUTF(token);
        out.writeUTF(version);
        out.writeInt(shard);
        out.writeInt(shards);
        out.flush();
    }

    static Handshake read(final DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new IOException("it is no load generator");
        }
        return new Handshake(in.readUTF(), in.readUTF(), in.readInt(), in.readInt());
    }

    /** Why the host does not let a guest in; empty if it does. */
    String objection(final Handshake guest) {
        if (!MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), guest.token.getBytes(StandardCharsets.UTF_8))) {
            return "it has another " + Meeting.TOKEN;
        }
        if (!version.equals(guest.version)) {
            return "it has version " + guest.version + ", shard 1 has " + version;
        }
        if (guest.shards != shards || guest.shard < 2 || guest.shard > shards) {
            return "it is shard " + guest.shard + "/" + guest.shards + ", shard 1 waits for 2/" + shards + " to "
                    + shards + "/" + shards;
        }
        return "";
    }
}
