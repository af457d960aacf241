/** Makes connections: TCP, TLS and the greeting. */
@NullMarked
package io.quorate.transport.direct.internal.dial;

import org.jspecify.annotations.NullMarked;
