/** The bytes of a backup file. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.backup.internal.format;

import org.jspecify.annotations.NullMarked;
