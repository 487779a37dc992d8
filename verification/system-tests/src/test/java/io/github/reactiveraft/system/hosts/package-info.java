/** Hosts with many groups, over real connections and in real directories. */
@NullMarked
package io.github.reactiveraft.system.hosts;

import org.jspecify.annotations.NullMarked;
