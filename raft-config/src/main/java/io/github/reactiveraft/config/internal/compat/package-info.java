/** What exists only for the settings of earlier releases. */
@NullMarked
package io.github.reactiveraft.config.internal.compat;

import org.jspecify.annotations.NullMarked;
