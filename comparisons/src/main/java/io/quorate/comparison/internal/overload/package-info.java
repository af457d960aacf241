/** Offers clients more writes than a slow link carries, and counts those that succeed in time. */
@NullMarked
package io.quorate.comparison.internal.overload;

import org.jspecify.annotations.NullMarked;
