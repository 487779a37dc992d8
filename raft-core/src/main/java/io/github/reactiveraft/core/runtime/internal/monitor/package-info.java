/** Health and metrics: watches the other parts, and changes nothing that they do. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.monitor;

import org.jspecify.annotations.NullMarked;
