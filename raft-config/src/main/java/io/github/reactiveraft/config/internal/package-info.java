/**
 * The table of settings and their syntax, which the programs and the starter share. Internal: may change in any
 * release.
 */
@NullMarked
package io.github.reactiveraft.config.internal;

import org.jspecify.annotations.NullMarked;
