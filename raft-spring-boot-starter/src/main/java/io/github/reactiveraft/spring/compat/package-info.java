/** What exists only for applications and clusters of earlier releases. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.spring.compat;

import org.jspecify.annotations.NullMarked;
