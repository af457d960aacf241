/** What client and server agree on: the stream method and its frames, headers, failures and ring states. */
@NullMarked
package io.quorate.transport.grpc.internal.wire;

import org.jspecify.annotations.NullMarked;
