/** Checks what users get when they take this release. */
@NullMarked
package io.github.reactiveraft.release;

import org.jspecify.annotations.NullMarked;
