/** Many groups in one process: their hosts, their placement, and the calls of operators. */
@NullMarked
package io.github.reactiveraft.api.host;

import org.jspecify.annotations.NullMarked;
