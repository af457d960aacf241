/** The members of a cluster, kept in etcd. */
@NullMarked
package io.quorate.ringsource.etcd.internal;

import org.jspecify.annotations.NullMarked;
