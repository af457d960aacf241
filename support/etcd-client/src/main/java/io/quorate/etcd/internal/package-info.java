/** A small client for etcd. The generated messages are in {@code io.quorate.etcd.internal.rpc}. */
@NullMarked
package io.quorate.etcd.internal;

import org.jspecify.annotations.NullMarked;
