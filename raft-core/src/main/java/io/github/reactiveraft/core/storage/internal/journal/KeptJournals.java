package io.github.reactiveraft.core.storage.internal.journal;

import java.util.List;

/**
 * The journals that are kept because a directory which cannot be seen may need them.
 *
 * @param doAllServe whether they are kept although all replicas serve, so that only an operator can end that
 */
public record KeptJournals(List<String> paths, boolean doAllServe) {

    static final KeptJournals NONE = new KeptJournals(List.of(), false);
}
