/** The transport of a URL. Not for users. */
@NullMarked
package io.quorate.transport.redis.internal.url;

import org.jspecify.annotations.NullMarked;
