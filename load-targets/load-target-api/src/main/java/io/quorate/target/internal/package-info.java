/** What {@code quorate import} and the plugins of this release share. It can change in any release. */
@NullMarked
package io.quorate.target.internal;

import org.jspecify.annotations.NullMarked;
