/** The load target for Cassandra. */
@NullMarked
package io.quorate.target.cassandra;

import org.jspecify.annotations.NullMarked;
