/** Starts a node from named settings: {@link io.github.reactiveraft.config.NodeConfig}. */
@NullMarked
package io.github.reactiveraft.config;

import org.jspecify.annotations.NullMarked;
