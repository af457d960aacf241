package io.quorate.ring;

import io.quorate.ring.internal.HostPort;

/**
 * A member of the ring: name, address, weight and zone.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> {@code weight} is relative, 1 to {@value #MAX_WEIGHT}: a member with weight 2 owns twice as many
 * keys as one with weight 1. <b>Errors.</b> Malformed values throw an {@link IllegalArgumentException} that shows them. <b>Guarantee.</b> Changing
 * {@code address} moves no key; everything else affects placement.
 *
 * @param name the advertised {@code host:port}, exactly as in the ring state; printable ASCII without space
 * @param address address to dial; printable ASCII without space
 * @param weight share of the ring relative to other members
 * @param zone failure domain: the replicas of a key are in different zones if there are enough; empty if it has none; printable ASCII without space
 */
public record NodeDescriptor(String name, String address, int weight, String zone) {
    /** Highest weight. */
    public static final int MAX_WEIGHT = 1_000;

    /** Longest name, address or zone, in bytes. */
    public static final int MAX_TEXT_BYTES = 255;

    /** Checks all parts. */
    public NodeDescriptor {
        checkText("name", name, 1);
        checkText("address", address, 1);
        checkText("zone", zone, 0);
        if (weight < 1 || weight > MAX_WEIGHT) {
            throw new IllegalArgumentException(
                    "weight=" + weight + " of member " + name + " must be 1 to " + MAX_WEIGHT);
        }
    }

    /**
     * Creates a member with weight 1, whose address is also its name, in its normal form.
     *
     * @param hostPort {@code host:port}, or {@code [address]:port} for IPv6; port 1 to 65535
     * @return the descriptor
     * @throws IllegalArgumentException if it is malformed
     */
    public static NodeDescriptor of(final String hostPort) {
        checkText("server", hostPort, 1);
        final String server = HostPort.parse(hostPort).toString();
        return new NodeDescriptor(server, server, 1, "");
    }

    /**
     * Returns a copy with another address.
     *
     * @param newAddress address to dial
     * @return the changed copy
     */
    public NodeDescriptor withAddress(final String newAddress) {
        return new NodeDescriptor(name, newAddress, weight, zone);
    }

    /**
     * Returns a copy with another weight.
     *
     * @param newWeight share of the ring relative to other members
     * @return the changed copy
     */
    public NodeDescriptor withWeight(final int newWeight) {
        return new NodeDescriptor(name, address, newWeight, zone);
    }

    /**
     * Returns a copy in another zone.
     *
     * @param newZone failure domain, empty if there is none
     * @return the changed copy
     */
    public NodeDescriptor withZone(final String newZone) {
        return new NodeDescriptor(name, address, weight, newZone);
    }

    /**
     * Whether another state of this member owns the same keys.
     *
     * @param other the same member
     * @return whether weight and zone are the same
     */
    public boolean ownsLike(final NodeDescriptor other) {
        return weight == other.weight && zone.equals(other.zone);
    }

    /**
     * Checks that a member could be in a zone.
     *
     * @param zone the zone's name, or empty for none
     * @throws IllegalArgumentException if it is too long, or not printable ASCII without space
     */
    public static void checkZone(final String zone) {
        checkText("zone", zone, 0);
    }

    private static void checkText(final String part, final String text, final int minLength) {
        if (text.length() < minLength || text.length() > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("node " + part + " \"" + HostPort.shown(text) + "\" has " + text.length()
                    + " characters: it must have " + minLength + " to " + MAX_TEXT_BYTES);
        }
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c <= ' ' || c > '~') {
                throw new IllegalArgumentException("node " + part + " \"" + HostPort.shown(text)
                        + "\" has a character at index " + i + " that is not printable ASCII without space");
            }
        }
    }
}
