/** A complete storage node for Java programs: start at {@link io.quorate.server.NodeServer}. */
@NullMarked
package io.quorate.server;

import org.jspecify.annotations.NullMarked;
