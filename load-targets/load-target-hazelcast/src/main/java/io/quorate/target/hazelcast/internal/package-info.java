/** The load target for Hazelcast. */
@NullMarked
package io.quorate.target.hazelcast.internal;

import org.jspecify.annotations.NullMarked;
