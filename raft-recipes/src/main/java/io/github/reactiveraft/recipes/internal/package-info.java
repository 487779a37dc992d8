/** What the adapters share. Not for applications: it may change in any release. */
@NullMarked
package io.github.reactiveraft.recipes.internal;

import org.jspecify.annotations.NullMarked;
