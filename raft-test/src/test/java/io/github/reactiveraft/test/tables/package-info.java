/** Tests of services that need a whole cluster. */
@NullMarked
package io.github.reactiveraft.test.tables;

import org.jspecify.annotations.NullMarked;
