/** The load target for Cassandra. */
@NullMarked
package io.quorate.target.cassandra.internal;

import org.jspecify.annotations.NullMarked;
