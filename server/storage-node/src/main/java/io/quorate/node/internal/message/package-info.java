/** What nodes send each other, and what operators ask of them. */
@NullMarked
package io.quorate.node.internal.message;

import org.jspecify.annotations.NullMarked;
