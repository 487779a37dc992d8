/** Stores the buckets of Bucket4j in the cluster. Add {@code bucket4j_jdk17-core} to your dependencies. */
@NullMarked
package io.github.reactiveraft.recipes.bucket4j;

import org.jspecify.annotations.NullMarked;
