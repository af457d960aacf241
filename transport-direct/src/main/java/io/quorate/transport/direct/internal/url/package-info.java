/** The transport of a URL. Not for users. */
@NullMarked
package io.quorate.transport.direct.internal.url;

import org.jspecify.annotations.NullMarked;
