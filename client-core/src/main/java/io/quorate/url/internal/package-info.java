/** The URL of a client, and the transports that it can name. Not for users: they pass a URL as text. */
@NullMarked
package io.quorate.url.internal;

import org.jspecify.annotations.NullMarked;
