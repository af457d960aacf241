/** The direct transport: the fastest way to Quorate nodes. Start at {@link io.quorate.transport.direct.DirectTransport}. */
@NullMarked
package io.quorate.transport.direct;

import org.jspecify.annotations.NullMarked;
