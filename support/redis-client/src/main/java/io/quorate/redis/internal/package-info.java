/** A connection to one Redis or Valkey server, for the modules of this project. Not an API for users. */
@NullMarked
package io.quorate.redis.internal;

import org.jspecify.annotations.NullMarked;
