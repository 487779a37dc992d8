/** What the status page and the pages of the demos share. Internal. */
@NullMarked
package io.github.reactiveraft.cli.page;

import org.jspecify.annotations.NullMarked;
