/** Small files that are written as a whole, and what all files share: checksums, owner, errors. Internal. */
@NullMarked
package io.github.reactiveraft.core.storage.internal.file;

import org.jspecify.annotations.NullMarked;
