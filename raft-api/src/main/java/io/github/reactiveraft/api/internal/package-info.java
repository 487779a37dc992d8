/** What the library's modules share for their own decisions. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.api.internal;

import org.jspecify.annotations.NullMarked;
