/** {@code quorate cluster}. */
@NullMarked
package io.quorate.load.cli.cluster;

import org.jspecify.annotations.NullMarked;
