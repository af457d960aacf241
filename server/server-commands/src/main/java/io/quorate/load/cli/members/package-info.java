/** How commands find, dial and verify the members of a cluster. */
@NullMarked
package io.quorate.load.cli.members;

import org.jspecify.annotations.NullMarked;
