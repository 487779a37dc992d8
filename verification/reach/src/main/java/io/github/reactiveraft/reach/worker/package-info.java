/** What runs in the JVMs of the tests. It needs only JUnit there, and the agent of JaCoCo to record. */
@NullMarked
package io.github.reactiveraft.reach.worker;

import org.jspecify.annotations.NullMarked;
