/** The output for programs. */
@NullMarked
package io.github.reactiveraft.cli.json;

import org.jspecify.annotations.NullMarked;
