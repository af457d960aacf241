/** The node's side of the direct transport. It shares port, event loops, TLS, rights and limits with gRPC. */
@NullMarked
package io.quorate.server.grpc.internal.direct;

import org.jspecify.annotations.NullMarked;
