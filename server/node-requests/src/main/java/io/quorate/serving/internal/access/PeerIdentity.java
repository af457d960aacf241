package io.quorate.serving.internal.access;

import io.quorate.ring.internal.HostPort;
import java.net.URI;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * What a client's certificate says about it.
 *
 * @param name its principal: the first URI, else the first DNS name; null if it has neither. The subject is ignored, as it is free text
 * @param hosts the DNS names and IP addresses that it is for
 */
public record PeerIdentity(@Nullable String name, Set<String> hosts) {
    public static final PeerIdentity NONE = new PeerIdentity(null, Set.of());

    private static final int DNS = 2;
    private static final int URI = 6;
    private static final int IP = 7;
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    /** The identity of a connection's client; without a certificate, none. */
    public static PeerIdentity of(final @Nullable SSLSession session) {
        if (session == null) {
            return NONE;
        }
        try {
            final Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof final X509Certificate leaf ? of(leaf) : NONE;
        } catch (final SSLPeerUnverifiedException e) {
            return NONE;
        }
    }

    public static PeerIdentity of(final X509Certificate certificate) {
        try {
            return of(certificate.getSubjectAlternativeNames());
        } catch (final CertificateParsingException e) {
            return NONE;
        }
    }

    /** The identity in a certificate's alternative names, as {@link X509Certificate#getSubjectAlternativeNames} returns them. */
    public static PeerIdentity of(final @Nullable Collection<List<?>> alternatives) {
        if (alternatives == null) {
            return NONE;
        }
        String uri = null;
        String dns = null;
        final Set<String> hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (final List<?> alternative : alternatives) {
            if (!(alternative.get(0) instanceof final Integer type)
                    || !(alternative.get(1) instanceof final String value)) {
                continue;
            }
            if (type == URI && uri == null) {
                uri = value;
            } else if (type == DNS && dns == null) {
                dns = value;
            }
            if (type == DNS || type == IP) {
                hosts.add(type == IP ? addressOf(value) : withoutRoot(value));
            }
        }
        return new PeerIdentity(uri != null ? uri : dns, hosts);
    }

    /**
     * Whether this host is the certificate's own name: its principal, or without one any of its addresses. A further name does not count, since a
     * client's certificate may name the machine that it runs on.
     */
    boolean belongsTo(final String host) {
        return name == null ? names(host) : withoutRoot(name).equalsIgnoreCase(withoutRoot(host));
    }

    /** Whether a server may show it for this host. */
    boolean covers(final String host) {
        return names(host) || hasWildcardFor(host);
    }

    /** Whether the certificate names this host itself. */
    boolean names(final String host) {
        return hosts.contains(host.indexOf(':') < 0 ? withoutRoot(host) : addressOf(host));
    }

    /** Whether it has a wildcard for this host. As in TLS, that stands for exactly one label, and never for a part of an IP address. */
    boolean hasWildcardFor(final String host) {
        final int dot = host.indexOf('.');
        return dot > 0 && !ADDRESS.matcher(host).matches() && hosts.contains("*" + withoutRoot(host.substring(dot)));
    }

    private static String withoutRoot(final String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    /** The spelling of members' names: Java writes the IPv6 addresses of certificates out in full, and these have no interface. */
    private static String addressOf(final String address) {
        final int zone = address.indexOf('%');
        try {
            return new HostPort(zone < 0 ? address : address.substring(0, zone), 1).host();
        } catch (final IllegalArgumentException e) {
            // An address with a mask, which names no host.
            return address;
        }
    }
}
