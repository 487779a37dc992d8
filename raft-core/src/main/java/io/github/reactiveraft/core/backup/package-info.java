/** The description of a backup file and the progress listener, which {@code Backups} uses. */
@NullMarked
package io.github.reactiveraft.core.backup;

import org.jspecify.annotations.NullMarked;
