@NullMarked
package io.github.reactiveraft.test.search;

import org.jspecify.annotations.NullMarked;
