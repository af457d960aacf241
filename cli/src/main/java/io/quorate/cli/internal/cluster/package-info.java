/** {@code quorate cluster}. */
@NullMarked
package io.quorate.cli.internal.cluster;

import org.jspecify.annotations.NullMarked;
