package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds rings from their fingerprints, which contain every setting except the key of a keyed hash. */
final class Placements {

    private final List<KeyHash> keyedHashes;
    private final Map<String, RingSnapshot> built = new HashMap<>();

    Placements(final List<KeyHash> keyedHashes) {
        this.keyedHashes = keyedHashes;
    }

    static RingFingerprint fingerprintOf(final RingState ring) {
        return RingFingerprint.parse(Objects.requireNonNull(ring.fingerprintText(), "the ring has no fingerprint"));
    }

    /** Builds a ring; errors refer to its owner as {@code owner}. */
    RingSnapshot of(final RingState ring, final String owner) {
        return built.computeIfAbsent(ring.epoch() + " " + ring.fingerprintText(), name -> {
            final RingFingerprint fingerprint = fingerprintOf(ring);
            return RingSnapshot.of(
                    ring,
                    new RingConfig(
                            hashOf(fingerprint, owner),
                            fingerprint.vnodesPerWeight(),
                            fingerprint.replicationFactor()));
        });
    }

    private KeyHash hashOf(final RingFingerprint fingerprint, final String owner) {
        if (fingerprint.hashKeyDigest() == 0) {
            return KeyHash.byName(fingerprint.hashName());
        }
        return keyedHashes.stream()
                .filter(hash -> hash.keyDigest() == fingerprint.hashKeyDigest())
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        owner + " places keys by " + fingerprint.hashName() + " with the key of digest "
                                + HexFormat.of().toHexDigits(fingerprint.hashKeyDigest())
                                + ": add --hash-key-file with that key"));
    }
}
