/** Who calls a node, and what they may do. For any protocol: nothing here knows gRPC. */
@NullMarked
package io.quorate.serving.internal.access;

import org.jspecify.annotations.NullMarked;
