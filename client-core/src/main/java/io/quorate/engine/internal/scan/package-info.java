/** Fetches the pages of scans from replicas. */
@NullMarked
package io.quorate.engine.internal.scan;

import org.jspecify.annotations.NullMarked;
