/** Values of options, as people type them. */
@NullMarked
package io.github.reactiveraft.cli.option;

import org.jspecify.annotations.NullMarked;
