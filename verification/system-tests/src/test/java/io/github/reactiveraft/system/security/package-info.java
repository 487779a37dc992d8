/** TLS, tokens and rights, with the files that the commands of docs/operate/security.md make. */
@NullMarked
package io.github.reactiveraft.system.security;

import org.jspecify.annotations.NullMarked;
