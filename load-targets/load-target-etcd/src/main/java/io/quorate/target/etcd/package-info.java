/** The load target for etcd. */
@NullMarked
package io.quorate.target.etcd;

import org.jspecify.annotations.NullMarked;
