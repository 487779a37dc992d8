/** What {@code Backups} tells about backup files. */
@NullMarked
package io.github.reactiveraft.core.backup;

import org.jspecify.annotations.NullMarked;
