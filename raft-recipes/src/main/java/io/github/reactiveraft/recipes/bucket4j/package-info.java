/** Buckets for Bucket4j. Needs {@code bucket4j_jdk17-core}. */
@NullMarked
package io.github.reactiveraft.recipes.bucket4j;

import org.jspecify.annotations.NullMarked;
