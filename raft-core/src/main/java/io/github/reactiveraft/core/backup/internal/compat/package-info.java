/** Code that exists only for earlier releases. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.backup.internal.compat;

import org.jspecify.annotations.NullMarked;
