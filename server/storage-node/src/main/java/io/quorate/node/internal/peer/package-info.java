/** Calls between nodes: sending them, answering them, and what the answers prove. */
@NullMarked
package io.quorate.node.internal.peer;

import org.jspecify.annotations.NullMarked;
