/** What a client does only for members of earlier releases. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.api.session.compat;

import org.jspecify.annotations.NullMarked;
