package io.quorate.internal.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Looks up the addresses of hosts.
 *
 * <p>Java remembers an answer for 30 s and a missing name for 10 s, and a library must not change that for its application. But Java remembers
 * by spelling, whereas DNS ignores case. So a name in other capitals gets a new answer.
 *
 * <p><b>Threads.</b> Any. Lookups block for as long as the system's resolver takes.
 */
public final class Hosts {
    /** Those of the system. */
    public static final Hosts SYSTEM = new Hosts(name -> List.of(InetAddress.getAllByName(name)));

    /**
     * At one lookup a second, a spelling expires from Java's DNS cache before it is used again. The number is small in
     * case that cache never expires.
     */
    private static final int SPELLINGS = 63;

    private final Resolver resolver;

    /** Answers for one spelling of a name. */
    @FunctionalInterface
    public interface Resolver {
        /**
         * {@return at least one address}
         *
         * @param name a host's name or address
         */
        List<InetAddress> addressesOf(String name) throws UnknownHostException;
    }

    /** Creates a lookup. */
    public Hosts(final Resolver resolver) {
        this.resolver = resolver;
    }

    /**
     * {@return the addresses that Java remembers or finds, at least one}
     *
     * @param host a name or an address, without brackets
     */
    public List<InetAddress> lookUp(final String host) throws UnknownHostException {
        try {
            return resolver.addressesOf(host);
        } catch (final UnknownHostException e) {
            final List<InetAddress> found = lookUpAgain(host);
            if (found.isEmpty()) {
                throw e;
            }
            return found;
        }
    }

    /**
     * {@return the addresses as of the last second; none if the name is unknown, or is an address itself}
     *
     * @param host a name or an address, without brackets
     */
    public List<InetAddress> lookUpAgain(final String host) {
        if (host.indexOf(':') >= 0 || host.chars().noneMatch(Character::isLetter)) {
            return List.of();
        }
        try {
            return resolver.addressesOf(spelling(host, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime())));
        } catch (final UnknownHostException e) {
            return List.of();
        }
    }

    /**
     * {@return the addresses as of the last second, or else those that Java remembers or finds; at least one}
     *
     * @param host a name or an address, without brackets
     */
    public List<InetAddress> lookUpLatest(final String host) throws UnknownHostException {
        final List<InetAddress> found = lookUpAgain(host);
        return found.isEmpty() ? resolver.addressesOf(host) : found;
    }

    /** Changes the case of those letters whose bits are set in the number of the second. */
    static String spelling(final String host, final long second) {
        final char[] letters = host.toCharArray();
        int bits = Math.floorMod(second, SPELLINGS) + 1;
        for (int i = 0; i < letters.length && bits != 0; i++) {
            final char letter = letters[i];
            if (Character.isLetter(letter)) {
                if ((bits & 1) != 0) {
                    letters[i] = Character.isUpperCase(letter)
                            ? Character.toLowerCase(letter)
                            : Character.toUpperCase(letter);
                }
                bits >>= 1;
            }
        }
        return new String(letters);
    }
}
