/** The command that writes backups, or the records of another cluster, into a running cluster. */
@NullMarked
package io.quorate.cli.internal.restore;

import org.jspecify.annotations.NullMarked;
