package io.github.reactiveraft.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextTableTest {

    @Test
    void columnWithoutAnyTextKeepsItsGap() {
        TextTable table = new TextTable();

        table.add("n1", "", "follower");
        table.add("n10", "", "no answer");

        assertThat(table.toString().lines()).containsExactly("n1     follower", "n10    no answer");
    }

    @Test
    void tableWithoutHeadersAndRowsIsEmpty() {
        assertThat(new TextTable().toString()).isEmpty();
    }
}
