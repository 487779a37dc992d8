/** What keeps a cluster together when operators make mistakes, and when members come and go. In virtual time. */
@NullMarked
package io.github.reactiveraft.test.identity;

import org.jspecify.annotations.NullMarked;
