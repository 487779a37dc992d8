package io.github.reactiveraft.test.mutants;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Java source as a sequence of tokens, in which comments, blank lines and line breaks do not count. */
final class JavaCode {

    /** An excerpt may end before its last comment does. */
    private static final String COMMENT = "//[^\\n]*+|/\\*.*?(?:\\*/|\\z)";

    private static final String TEXT_BLOCK = "\"\"\".*?(?<!\\\\)\"\"\"";
    private static final String STRING = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final String CHARACTER = "'(?:[^'\\\\\\n]++|\\\\.)++'";
    private static final Pattern TOKEN_OR_COMMENT = Pattern.compile(
            COMMENT + "|(" + String.join("|", TEXT_BLOCK, STRING, CHARACTER, "\\w++", "\\S") + ")", Pattern.DOTALL);

    /** Lines that begin with a star are the rest of a comment if they end one; otherwise they multiply. */
    private static final Pattern REST_OF_COMMENT = Pattern.compile("(?:\\s*+\\*.*+\\n)*?\\s*+(?=\\*).*?\\*/");

    private final String text;
    private final List<MatchResult> tokens;

    /** Reads a whole file, or an excerpt that may begin and end inside comments. */
    JavaCode(List<String> lines) {
        this.text = String.join("\n", lines);
        Matcher rest = REST_OF_COMMENT.matcher(text);
        this.tokens = TOKEN_OR_COMMENT
                .matcher(text)
                .region(rest.lookingAt() ? rest.end() : 0, text.length())
                .results()
                .filter(match -> match.start(1) >= 0)
                .toList();
    }

    List<String> tokens() {
        return tokens.stream().map(MatchResult::group).toList();
    }

    /** The text from the token with the first number to the one before the second, with the comments between them. */
    String text(int from, int before) {
        return from == before
                ? ""
                : text.substring(
                        tokens.get(from).start(), tokens.get(before - 1).end());
    }
}
