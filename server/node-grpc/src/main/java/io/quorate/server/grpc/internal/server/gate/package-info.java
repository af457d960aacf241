/** Netty handlers that close connections before they cost a node much: too many, silent, flooding or not trusted. */
@NullMarked
package io.quorate.server.grpc.internal.server.gate;

import org.jspecify.annotations.NullMarked;
