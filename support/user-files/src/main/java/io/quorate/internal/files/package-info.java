/** Reads the files that users write, so that all modules take the same forms and limits. Not for users: any release may change it. */
@NullMarked
package io.quorate.internal.files;

import org.jspecify.annotations.NullMarked;
