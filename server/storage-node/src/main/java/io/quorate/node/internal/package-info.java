/** What the other modules of the server, and the commands, need of a node. */
@NullMarked
package io.quorate.node.internal;

import org.jspecify.annotations.NullMarked;
