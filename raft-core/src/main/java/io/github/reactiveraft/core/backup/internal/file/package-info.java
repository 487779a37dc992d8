/** Backup files are saved, kept and restored. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.backup.internal.file;

import org.jspecify.annotations.NullMarked;
