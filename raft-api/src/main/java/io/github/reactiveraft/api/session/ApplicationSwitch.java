package io.github.reactiveraft.api.session;

/** A switch of the application, which no feature level holds back. A replica reports the latest one as a figure. */
public enum ApplicationSwitch {
    /** To a command version of the application's own state machine, which is the figure's value. */
    COMMAND_VERSION("switch command-version"),

    /** To a schema on which the former release stops. The value is its revision. */
    FINAL_SCHEMA("switch final-schema"),

    /** To a service's schema that has only added, so the former release still runs. The value is its revision. */
    REVOCABLE_SCHEMA("switch revocable-schema");

    /** The figure that a replica has while its release has more than the schema of its group. */
    public static final String AHEAD = "switch ahead";

    private final String figure;

    ApplicationSwitch(String figure) {
        this.figure = figure;
    }

    public String figure() {
        return figure;
    }
}
