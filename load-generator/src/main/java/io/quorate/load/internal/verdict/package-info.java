/** What a load has found, and the words and the exit code that follow from it, for every command. */
@NullMarked
package io.quorate.load.internal.verdict;

import org.jspecify.annotations.NullMarked;
