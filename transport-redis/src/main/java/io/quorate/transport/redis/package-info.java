/** Redis and Valkey servers as replicas of a Quorate cluster. */
@NullMarked
package io.quorate.transport.redis;

import org.jspecify.annotations.NullMarked;
