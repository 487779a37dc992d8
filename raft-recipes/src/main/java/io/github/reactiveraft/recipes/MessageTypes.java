package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.session.LibraryFeature;
import java.util.List;

/** The kinds of messages, and the results that all recipes share. Each message is a record listed in {@link Schema}. */
final class MessageTypes {

    private MessageTypes() {}

    /** A command or a query. */
    interface Request extends RecipeMessage {
        /** The names that it reads or changes, each with its kind; see {@link RecipeAccess}. */
        List<String> touched();
    }

    /** Checks its fields when it is created, and so also when it is decoded. */
    interface Command<R extends RecipeMessage> extends Request {
        /** May throw {@link RecipeState#refusal}, before it changes anything. */
        R apply(RecipeState store);

        /** The command version that brought it. */
        default int version() {
            return 1;
        }

        /** What it may add to the state. The leader decides by that whether the heaps have room. */
        default Growth growth() {
            return Growth.NONE;
        }

        /** The size of the values that it carries. */
        default int valueBytes() {
            return 0;
        }
    }

    enum Growth {
        NONE,
        /** A session or a claim, without which queues could not be emptied. */
        LEASE,
        /** One small row, and often none. */
        COUNT,
        DATA
    }

    /** A command that needs command version 2. */
    interface SecondVersion<R extends RecipeMessage> extends Command<R> {
        @Override
        default int version() {
            return LibraryFeature.REVOCATIONS_AND_TRANSACTIONS.version();
        }
    }

    /** A command that only operators and members should send. */
    interface Administrative {}

    interface Query<R extends RecipeMessage> extends Request {
        R answer(RecipeState store);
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
        public Numeric apply(RecipeState store) {
            return Numeric.NONE;
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    record LastIndex() implements Query<Numeric> {
        @Override
        public Numeric answer(RecipeState store) {
            return new Numeric(store.index());
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }
}
