/** Fields of requests and replies that clients and nodes both read. Internal: they can change in any release, but their bytes cannot. */
@NullMarked
package io.quorate.transport.internal.fields;

import org.jspecify.annotations.NullMarked;
