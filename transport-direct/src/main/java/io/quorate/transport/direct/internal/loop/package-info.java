/** The event loops, and the connections that they serve. */
@NullMarked
package io.quorate.transport.direct.internal.loop;

import org.jspecify.annotations.NullMarked;
