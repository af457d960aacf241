package io.quorate.ringsource.internal;

import io.quorate.internal.files.Secrets;
import java.util.ServiceLoader;
import java.util.TreeSet;

/**
 * Opens ring sources by their addresses, for example {@code file:/var/lib/quorate/ring.json}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RingSources {

    private RingSources() {}

    /**
     * Opens a source, without a connection yet.
     *
     * @param address scheme, colon, and what the scheme's {@link RingSourceProvider} takes
     * @return the source, to be closed by the caller
     * @throws IllegalArgumentException if the address is malformed, or nothing in the class path knows its scheme
     */
    public static RingSource open(final String address) {
        final int colon = address.indexOf(':');
        final String scheme = colon < 0 ? "" : address.substring(0, colon);
        final TreeSet<String> known = new TreeSet<>();
        for (final RingSourceProvider provider : ServiceLoader.load(RingSourceProvider.class)) {
            if (provider.scheme().equals(scheme)) {
                return provider.open(address.substring(colon + 1));
            }
            known.add(provider.scheme() + ":");
        }
        // Without a scheme, what stands before a colon may be a part of a login.
        final String shown = Secrets.hide(address).startsWith(scheme) ? scheme : Secrets.HIDDEN;
        throw new IllegalArgumentException("no ring source is called \"" + shown + "\": the address must begin with "
                + String.join(" or ", known)
                + (scheme.equals("etcd")
                        ? "; for etcd, add io.quorate:quorate-ring-etcd to the class path, or quorate-etcd.jar to the directory"
                                + " of quorate.jar"
                        : ""));
    }
}
