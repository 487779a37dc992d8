/** The commands for the directory of a stopped node. */
@NullMarked
package io.github.reactiveraft.cli.log;

import org.jspecify.annotations.NullMarked;
