/** What the tests of the examples share with the system tests. */
@NullMarked
package io.github.reactiveraft.examples.support;

import org.jspecify.annotations.NullMarked;
