/** What a run finds: verdicts on safety, progress and wording, and the known limits that it may meet. */
@NullMarked
package io.github.reactiveraft.test.chaos.verdict;

import org.jspecify.annotations.NullMarked;
