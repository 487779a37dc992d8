/** Backups, restores and other calls of operators. */
@NullMarked
package io.github.reactiveraft.test.backup;

import org.jspecify.annotations.NullMarked;
