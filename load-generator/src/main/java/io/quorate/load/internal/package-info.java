/** The quorate command line and its load generator. */
@NullMarked
package io.quorate.load.internal;

import org.jspecify.annotations.NullMarked;
