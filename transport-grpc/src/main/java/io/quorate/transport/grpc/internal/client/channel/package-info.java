/** A client's gRPC channels: name resolution, one connection each, credentials, and why a dial failed. */
@NullMarked
package io.quorate.transport.grpc.internal.client.channel;

import org.jspecify.annotations.NullMarked;
