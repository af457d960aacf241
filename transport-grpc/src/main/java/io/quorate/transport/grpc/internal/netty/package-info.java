/** What client and server share of gRPC's Netty: event loops, I/O and TLS credentials. */
@NullMarked
package io.quorate.transport.grpc.internal.netty;

import org.jspecify.annotations.NullMarked;
