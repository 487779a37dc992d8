package io.github.reactiveraft.benchmarks.aeron;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The five UDP ports of a member: the one of its address, for clients, and the next four. */
record Endpoints(String host, int port) {

    static Endpoints of(String address) {
        int colon = address.lastIndexOf(':');
        return new Endpoints(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    /** All members, as a consensus module takes them. */
    static String forMembers(List<String> addresses) {
        return joined(
                addresses,
                "|",
                number -> number + "," + of(addresses.get(number)).all());
    }

    /** All members, as a client takes them. */
    static String forClients(List<String> addresses) {
        return joined(addresses, ",", number -> number + "=" + addresses.get(number));
    }

    private static String joined(List<String> addresses, String separator, IntFunction<String> member) {
        return IntStream.range(0, addresses.size()).mapToObj(member).collect(Collectors.joining(separator));
    }

    /** Ingress, consensus, log, catch-up and archive. */
    private String all() {
        return String.join(",", at(0), at(1), at(2), at(3), archive());
    }

    String archive() {
        return at(4);
    }

    private String at(int distance) {
        return host + ":" + (port + distance);
    }
}
