/** Conditional writes on three durable nodes and on three etcd members, in turn. */
@NullMarked
package io.quorate.bench.atomic;

import org.jspecify.annotations.NullMarked;
