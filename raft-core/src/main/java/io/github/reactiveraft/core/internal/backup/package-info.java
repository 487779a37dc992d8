/** The bytes of a backup file. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.internal.backup;

import org.jspecify.annotations.NullMarked;
