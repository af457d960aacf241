/** The load target for Hazelcast. */
@NullMarked
package io.quorate.target.hazelcast;

import org.jspecify.annotations.NullMarked;
