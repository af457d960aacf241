/** Gets whose results are kept: for near caches and watches. Internal: it can change in any release. */
@NullMarked
package io.quorate.engine.internal.local;

import org.jspecify.annotations.NullMarked;
