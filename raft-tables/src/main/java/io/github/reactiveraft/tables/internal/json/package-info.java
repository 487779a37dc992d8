/** Maps the records of users to canonical JSON and to sortable keys. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.json;

import org.jspecify.annotations.NullMarked;
