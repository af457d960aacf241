/** Internal: how client and transports treat their own threads and the application's. May change at any time. */
@NullMarked
package io.quorate.thread.internal;

import org.jspecify.annotations.NullMarked;
