/** The load target for etcd. */
@NullMarked
package io.quorate.target.etcd.internal;

import org.jspecify.annotations.NullMarked;
