/** The journal, through which the busy groups of a host share one sync. Begin with {@link HostJournal}. Internal. */
@NullMarked
package io.github.reactiveraft.core.storage.internal.journal;

import org.jspecify.annotations.NullMarked;
