package io.github.reactiveraft.benchmarks.probe;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;

/** Answers questions of one line each, until the input ends. */
final class Dialogue {

    private final PrintStream answers;
    private final PrintStream errors;
    private final Map<String, Question> questions = new HashMap<>();

    interface Question {

        /**
         * Returns the answer.
         *
         * @throws Exception to be sent instead of an answer
         */
        Words answer(Words question) throws Exception;
    }

    interface Order {
        void execute(Words order) throws Exception;
    }

    /** @param errors gets the stack traces of failed questions */
    Dialogue(PrintStream answers, PrintStream errors) {
        this.answers = answers;
        this.errors = errors;
    }

    Dialogue on(String first, Question question) {
        questions.put(first, question);
        return this;
    }

    /** An order is answered with its own first word when it is done. */
    Dialogue onOrder(String first, Order order) {
        return on(first, words -> {
            order.execute(words);
            return Words.of(first);
        });
    }

    /** Sends a line that is not an answer. */
    void say(String line) {
        answers.println(line);
        answers.flush();
    }

    void run(BufferedReader asked) throws IOException {
        for (String line = asked.readLine(); line != null; line = asked.readLine()) {
            say(answer(line));
        }
    }

    private String answer(String line) {
        try {
            Words words = Words.parse(line);
            Question question = questions.get(words.first());
            if (question == null) {
                return "error No such question: " + line;
            }
            return question.answer(words).line();
        } catch (Exception failure) {
            failure.printStackTrace(errors);
            return "error " + failure.toString().replaceAll("\\s+", " ");
        }
    }
}
