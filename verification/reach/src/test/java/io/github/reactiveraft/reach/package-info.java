@NullMarked
package io.github.reactiveraft.reach;

import org.jspecify.annotations.NullMarked;
