/** The server that puts a storage node on the wire, for gRPC and for the direct protocol. */
@NullMarked
package io.quorate.server.grpc;

import org.jspecify.annotations.NullMarked;
