/** JMH benchmarks of single steps. */
@NullMarked
package io.github.reactiveraft.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
