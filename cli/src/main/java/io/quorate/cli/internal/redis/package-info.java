/** {@code quorate redis}. */
@NullMarked
package io.quorate.cli.internal.redis;

import org.jspecify.annotations.NullMarked;
