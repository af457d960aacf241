/** {@code quorate redis}. */
@NullMarked
package io.quorate.load.cli.redis;

import org.jspecify.annotations.NullMarked;
