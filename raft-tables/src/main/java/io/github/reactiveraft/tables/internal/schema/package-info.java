/**
 * What a release of a service declares, and how that relates to the schema in the log. Internal: may change in any
 * release.
 */
@NullMarked
package io.github.reactiveraft.tables.internal.schema;

import org.jspecify.annotations.NullMarked;
