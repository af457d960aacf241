/** Reads the files for TLS and follows their changes, for any TLS library. */
@NullMarked
package io.quorate.internal.tls;

import org.jspecify.annotations.NullMarked;
