/** Names and content of the user's files. */
@NullMarked
package io.quorate.load.internal.file;

import org.jspecify.annotations.NullMarked;
