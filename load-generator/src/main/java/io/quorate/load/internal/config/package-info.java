/** Configuration files for commands. */
@NullMarked
package io.quorate.load.internal.config;

import org.jspecify.annotations.NullMarked;
