package io.github.reactiveraft.recipes;

/**
 * The type of the commands, queries and results that {@link Recipes} and {@link RecipeMachine} exchange. Applications
 * use it only as a type argument, and do not implement it.
 */
public interface RecipeMessage {}
