/** A client's connection to a node: the dial, and the sessions that carry requests on a stream or as unary calls. */
@NullMarked
package io.quorate.transport.grpc.internal.client;

import org.jspecify.annotations.NullMarked;
