/** Running a command of the user, with its signals. */
@NullMarked
package io.github.reactiveraft.cli.process;

import org.jspecify.annotations.NullMarked;
