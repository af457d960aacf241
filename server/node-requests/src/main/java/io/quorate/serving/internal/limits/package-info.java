/** How much an address or a client may ask of a node. For any protocol: nothing here knows gRPC. */
@NullMarked
package io.quorate.serving.internal.limits;

import org.jspecify.annotations.NullMarked;
