/** Converts a client's requests to gRPC messages, and responses and statuses to replies and failures. */
@NullMarked
package io.quorate.transport.grpc.internal.client.message;

import org.jspecify.annotations.NullMarked;
