/** The commands for the rows of a service, and the files that they read and write. */
@NullMarked
package io.github.reactiveraft.cli.table;

import org.jspecify.annotations.NullMarked;
