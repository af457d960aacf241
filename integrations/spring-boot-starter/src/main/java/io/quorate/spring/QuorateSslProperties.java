package io.quorate.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The properties below {@code quorate.ssl}.
 *
 * @param bundle Name of the SSL bundle that encrypts connections, in place of the files for TLS.
 */
@ConfigurationProperties("quorate.ssl")
record QuorateSslProperties(@Nullable String bundle) {}
