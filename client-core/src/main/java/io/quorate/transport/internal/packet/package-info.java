/** The wire of the direct transport, for both sides. {@code proto/DIRECT.md} describes it. */
@NullMarked
package io.quorate.transport.internal.packet;

import org.jspecify.annotations.NullMarked;
