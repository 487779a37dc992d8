@NullMarked
package io.github.reactiveraft.examples.quickstart;

import org.jspecify.annotations.NullMarked;
