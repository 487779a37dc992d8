/** Nodes and hosts inside an application, with real threads, ports and files. */
@NullMarked
package io.github.reactiveraft.system.embedded;

import org.jspecify.annotations.NullMarked;
