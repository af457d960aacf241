/** The requests of one connection, from their send to their end. Knows no sockets. */
@NullMarked
package io.quorate.transport.direct.internal.calls;

import org.jspecify.annotations.NullMarked;
