package io.github.reactiveraft.benchmarks.results;

/**
 * The conditions under which a system was measured.
 *
 * @param system the system
 * @param version its version
 * @param day the date, as 2026-01-31
 * @param java the virtual machine
 * @param machine the hardware and the operating system
 */
public record Origin(String system, String version, String day, String java, String machine) {}
