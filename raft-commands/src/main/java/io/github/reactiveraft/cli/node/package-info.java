/** What programs that run a node have in common: options, start and shutdown, probes. */
@NullMarked
package io.github.reactiveraft.cli.node;

import org.jspecify.annotations.NullMarked;
