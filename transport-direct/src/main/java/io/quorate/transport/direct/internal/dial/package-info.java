/** Makes connections: TCP, TLS and the handshake. */
@NullMarked
package io.quorate.transport.direct.internal.dial;

import org.jspecify.annotations.NullMarked;
