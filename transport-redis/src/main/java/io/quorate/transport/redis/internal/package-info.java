/** Connections, scripts and the administration of Redis replicas. */
@NullMarked
package io.quorate.transport.redis.internal;

import org.jspecify.annotations.NullMarked;
