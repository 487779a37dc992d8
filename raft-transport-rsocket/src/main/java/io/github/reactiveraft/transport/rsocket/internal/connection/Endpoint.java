package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * A host and a TCP port as text: {@code host:port}, {@code 10.0.0.1:7001}, {@code [::1]:7001}.
 *
 * @param host name or address, without brackets
 * @param port 0 to 65,535; 0 lets the system choose, for listening only
 */
public record Endpoint(String host, int port) {

    public static Endpoint toListenOn(String text) {
        return parse(text, 0);
    }

    public static Endpoint toReach(String text) {
        return parse(text, 1);
    }

    private static Endpoint parse(String text, int minPort) {
        if (text.contains("://")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is a URL, but nodes speak RSocket over TCP: write host:port");
        }
        if (text.matches("(?s).*:\\d+[,;\\s]+\\S.*")) {
            throw new IllegalArgumentException(
                    "'" + text + "' has several addresses: give each as an argument of its own");
        }
        int colon = text.lastIndexOf(':');
        if (colon < 1 || text.endsWith("]")) {
            throw new IllegalArgumentException("'" + text + "' has no port: write host:port or [IPv6 address]:port");
        }
        return new Endpoint(host(text, text.substring(0, colon)), port(text, text.substring(colon + 1), minPort));
    }

    private static String host(String text, String host) {
        boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        if (!isBracketed && (host.indexOf(':') >= 0 || host.indexOf('[') >= 0 || host.indexOf(']') >= 0)) {
            throw new IllegalArgumentException("'" + text + "': write an IPv6 address as [address]:port");
        }
        String bare = isBracketed ? host.substring(1, host.length() - 1) : host;
        if (bare.isEmpty()
                || bare.chars()
                        .anyMatch(c -> c <= ' '
                                || Character.isSpaceChar(c)
                                || "\"'".indexOf(c) >= 0
                                || c == '/'
                                || c == '['
                                || c == ']')) {
            throw new IllegalArgumentException("'" + text + "' has no valid host: write host:port");
        }
        return bare;
    }

    private static int port(String text, String port, int min) {
        boolean isNumber = !port.isEmpty() && port.length() <= 5 && port.chars().allMatch(c -> c >= '0' && c <= '9');
        int value = isNumber ? Integer.parseInt(port) : -1;
        if (value < min || value > 65_535) {
            throw new IllegalArgumentException("'" + text + "' has no valid port: it must be " + min + " to 65535");
        }
        return value;
    }

    public Endpoint withPort(int actualPort) {
        return new Endpoint(host, actualPort);
    }

    /** Whether it means all addresses of a machine, to which nobody can connect. */
    public boolean isWildcard() {
        return host.matches("0\\.0\\.0\\.0|[0:]*");
    }

    /** Leaves a host name unresolved, because its address may change between two connections. */
    InetSocketAddress address() {
        InetAddress literal = host.indexOf('%') < 0 ? NetUtil.createInetAddressFromIpAddressString(host) : null;
        return literal == null ? InetSocketAddress.createUnresolved(host, port) : new InetSocketAddress(literal, port);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
