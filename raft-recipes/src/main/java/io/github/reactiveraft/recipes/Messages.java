package io.github.reactiveraft.recipes;

/** The kinds of messages, and the results that all recipes share. Each message is a record listed in {@link Schema}. */
final class Messages {

    private Messages() {}

    /** Checks its fields when it is created, and so also when it is decoded. */
    interface Command<R extends RecipeMessage> extends RecipeMessage {
        /** May throw {@link Store#refusal}, before it changes anything. */
        R apply(Store store);
    }

    interface Query<R extends RecipeMessage> extends RecipeMessage {
        R answer(Store store);
    }

    /** Goes to the watchers of its topic. */
    interface Event extends RecipeMessage {
        String topic();
    }

    record Numeric(long value) implements RecipeMessage {
        /** For an index, a version or a token: there is none. */
        static final Numeric NONE = new Numeric(0);
    }

    record Refused(String reason) implements RecipeMessage {}

    /** Only moves the log's time. */
    record Tick() implements Command<Numeric> {
        @Override
        public Numeric apply(Store store) {
            return Numeric.NONE;
        }
    }

    record LastIndex() implements Query<Numeric> {
        @Override
        public Numeric answer(Store store) {
            return new Numeric(store.index());
        }
    }
}
