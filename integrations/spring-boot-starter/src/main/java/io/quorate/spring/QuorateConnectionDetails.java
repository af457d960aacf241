package io.quorate.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/** Where the cluster is. A bean of this type takes the place of {@code quorate.url}. The other properties still apply. */
@FunctionalInterface
public interface QuorateConnectionDetails extends ConnectionDetails {

    /** {@return the cluster's URL, such as {@code quorate://a:7001,b:7001}} */
    String getUrl();

    /** {@return a bundle in place of {@code quorate.ssl.bundle}, which is read once; null to go by the properties} */
    default @Nullable SslBundle getSslBundle() {
        return null;
    }
}
