package io.quorate.cli;

import java.security.Security;

/**
 * Java remembers an address for 30 s and a missing name for 10 s, whatever DNS says. A server that returns at a new address would stay
 * unreachable for that long, for every library in this program.
 */
final class AddressCache {
    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String MISSING = "networkaddress.cache.negative.ttl";
    /** What the JDK's own file of settings has. */
    private static final String USUAL_MISSING_S = "10";

    private AddressCache() {}

    /** Makes both one second, unless the user has set them. Has no effect after the first lookup. */
    static void keepShort() {
        if (Security.getProperty(FOUND) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(FOUND, "1");
        }
        if (USUAL_MISSING_S.equals(Security.getProperty(MISSING))) {
            Security.setProperty(MISSING, "1");
        }
    }
}
