/** HTTP routes for operators, whatever the state machine: status, members, probes and metrics. Internal. */
@NullMarked
package io.github.reactiveraft.examples.http.admin;

import org.jspecify.annotations.NullMarked;
