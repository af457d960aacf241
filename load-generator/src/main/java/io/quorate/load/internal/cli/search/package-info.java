/** {@code quorate search} and {@code quorate sweep}. */
@NullMarked
package io.quorate.load.internal.cli.search;

import org.jspecify.annotations.NullMarked;
