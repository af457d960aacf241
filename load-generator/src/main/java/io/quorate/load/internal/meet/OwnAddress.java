package io.quorate.load.internal.meet;

import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the first generator listens. A pod may start before DNS has its name, or while the name still leads to the pod before it. */
final class OwnAddress {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);
    private static final long PAUSE_MS = 200;
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+|.*:.*");

    /** Looks names up. */
    interface Names {
        InetAddress[] find(String host) throws UnknownHostException;
    }

    private OwnAddress() {}

    /** Waits until the name leads to this machine, at most until the deadline of {@link System#nanoTime}. */
    static InetSocketAddress await(final HostPort address, final Names names, final long deadlineNs)
            throws IOException, InterruptedException {
        if (NUMERIC.matcher(address.host()).matches()) {
            return new InetSocketAddress(address.host(), address.port());
        }
        for (boolean isFirst = true; ; isFirst = false) {
            String problem = "is not an address of this machine";
            try {
                for (final InetAddress found : names.find(address.host())) {
                    if (isOwn(found)) {
                        return new InetSocketAddress(found, address.port());
                    }
                }
            } catch (final UnknownHostException e) {
                problem = "is an unknown name";
            }
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new IOException(address.host() + " " + problem
                        + ", so shard 1 cannot listen there: name its machine in --meet, or raise --meet-timeout");
            }
            if (isFirst) {
                LOG.warn("{} {}: waiting for that to change", address.host(), problem);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    private static boolean isOwn(final InetAddress address) throws IOException {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(address) != null;
    }
}
