/** How sessions and caches turn objects into bytes. */
@NullMarked
package io.quorate.serializer.internal;

import org.jspecify.annotations.NullMarked;
