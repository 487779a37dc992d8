/**
 * Distributed locks, leader election, maps, queues and more. Start with {@link io.github.reactiveraft.recipes.Recipes}.
 *
 * <p>A recipe has two halves: a public class that runs in the client, and internal rules that run on the replicas.
 */
@NullMarked
package io.github.reactiveraft.recipes;

import org.jspecify.annotations.NullMarked;
