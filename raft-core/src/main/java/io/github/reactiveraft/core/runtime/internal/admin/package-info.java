/** What operators order: transfers, snapshots, backups. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.admin;

import org.jspecify.annotations.NullMarked;
