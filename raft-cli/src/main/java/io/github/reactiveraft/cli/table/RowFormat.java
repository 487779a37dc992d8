package io.github.reactiveraft.cli.table;

/** The formats of files with rows. The constants are spelled as on the command line. */
enum RowFormat {
    jsonl,
    csv,

    /** The text format of PostgreSQL's {@code COPY}. */
    text;

    /** Reads the option {@code --separator}. */
    static char separatorOf(String option) {
        if (option.equalsIgnoreCase("tab") || option.equals("\\t")) {
            return '\t';
        } else if (option.length() != 1 || "\"\r\n#".contains(option)) {
            throw new IllegalArgumentException("--separator takes one character, such as ';', or the word tab");
        }
        return option.charAt(0);
    }
}
