/** The load generator. */
@NullMarked
package io.quorate.load.internal;

import org.jspecify.annotations.NullMarked;
