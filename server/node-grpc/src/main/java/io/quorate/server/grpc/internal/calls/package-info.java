/** The calls that peers and operators make to a node. */
@NullMarked
package io.quorate.server.grpc.internal.calls;

import org.jspecify.annotations.NullMarked;
