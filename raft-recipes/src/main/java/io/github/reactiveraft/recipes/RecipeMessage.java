package io.github.reactiveraft.recipes;

/**
 * What {@link Recipes} and {@link RecipeMachine} exchange. Applications only name this type; they do not implement it.
 */
public interface RecipeMessage {}
