/** The gRPC services of a node, and the interceptors that apply its access rules and limits. */
@NullMarked
package io.quorate.transport.grpc.internal.server;

import org.jspecify.annotations.NullMarked;
