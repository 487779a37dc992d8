/** The status page. Internal. */
@NullMarked
package io.github.reactiveraft.cli.ui;

import org.jspecify.annotations.NullMarked;
