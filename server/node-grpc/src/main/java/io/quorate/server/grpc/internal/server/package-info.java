/** The gRPC services of a node, and the interceptors that apply its access rules and limits. */
@NullMarked
package io.quorate.server.grpc.internal.server;

import org.jspecify.annotations.NullMarked;
