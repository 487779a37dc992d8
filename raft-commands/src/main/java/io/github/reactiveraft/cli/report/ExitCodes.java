package io.github.reactiveraft.cli.report;

/** The exit codes of the commands that print a result. */
public final class ExitCodes {

    public static final int DONE = 0;
    public static final int REFUSED = 1;
    public static final int WRONG_USE = 2;
    public static final int NO_ANSWER = 3;
    public static final int DENIED = 4;

    private ExitCodes() {}
}
