/** How commands find, dial and verify the members of a cluster. */
@NullMarked
package io.quorate.cli.internal.members;

import org.jspecify.annotations.NullMarked;
