/** Commands that print a result for people or as JSON, and the restore, which two programs have. */
@NullMarked
package io.github.reactiveraft.cli.report;

import org.jspecify.annotations.NullMarked;
