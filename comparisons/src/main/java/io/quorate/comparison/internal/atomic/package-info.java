/** Conditional writes on three durable nodes and on three etcd members, in turn. */
@NullMarked
package io.quorate.comparison.internal.atomic;

import org.jspecify.annotations.NullMarked;
