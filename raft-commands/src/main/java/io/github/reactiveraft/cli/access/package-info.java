/** Tokens and roles in files: who a client is, and what it may do. */
@NullMarked
package io.github.reactiveraft.cli.access;

import org.jspecify.annotations.NullMarked;
