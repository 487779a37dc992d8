/** What earlier releases say only in words. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.api.internal.compat;

import org.jspecify.annotations.NullMarked;
