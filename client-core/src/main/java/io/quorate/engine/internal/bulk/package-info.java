/** Paces batches and scans by their bytes. */
@NullMarked
package io.quorate.engine.internal.bulk;

import org.jspecify.annotations.NullMarked;
