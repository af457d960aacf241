/** Load targets that do not come with this program: finds, loads and creates what a URL names. */
@NullMarked
package io.quorate.load.internal.plugin;

import org.jspecify.annotations.NullMarked;
