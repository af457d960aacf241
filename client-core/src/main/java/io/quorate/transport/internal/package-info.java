/** What Quorate's own transports and servers share. Not for users: it may change in any release. */
@NullMarked
package io.quorate.transport.internal;

import org.jspecify.annotations.NullMarked;
