/** The load target for Redis and Valkey. */
@NullMarked
package io.quorate.target.redis.internal;

import org.jspecify.annotations.NullMarked;
