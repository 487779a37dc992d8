package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A certificate, followed by intermediate ones, and the names in it. They count once {@link KeyMaterial} has verified
 * it.
 *
 * @param certificates empty if none was shown
 */
public record CertificateChain(List<X509Certificate> certificates) {

    /** The type of a subject alternative name, RFC 5280 §4.2.1.6. */
    private static final Integer URI_NAME = 6;

    /** What the other side has shown in the handshake. */
    static CertificateChain of(Channel channel) {
        try {
            Certificate[] shown = channel.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerCertificates();
            return new CertificateChain(
                    Arrays.stream(shown).map(X509Certificate.class::cast).toList());
        } catch (SSLPeerUnverifiedException noneShown) {
            return new CertificateChain(List.of());
        }
    }

    boolean isEmpty() {
        return certificates.isEmpty();
    }

    X509Certificate first() {
        return certificates.get(0);
    }

    public Optional<Instant> expiry() {
        return certificates.stream().map(one -> one.getNotAfter().toInstant()).min(Comparator.naturalOrder());
    }

    /** The common name; the whole subject unless it has exactly one. */
    String name() {
        String subject = first().getSubjectX500Principal().getName();
        try {
            List<String> names = new LdapName(subject)
                    .getRdns().stream()
                            .filter(part -> part.getType().equals("CN"))
                            .map(part -> part.getValue().toString())
                            .toList();
            return names.size() == 1 ? names.get(0) : subject;
        } catch (InvalidNameException unreadable) {
            throw new Denied(Reason.WRONG_IDENTITY, this + " has an unreadable subject: " + unreadable.getMessage());
        }
    }

    /**
     * The member that the certificate belongs to.
     *
     * @param expected null if any member will do
     * @throws Denied if it names none of this cluster, several, or another one
     */
    NodeId requireMember(String cluster, @Nullable NodeId expected) {
        String prefix = "urn:raft:" + cluster + ":";
        try {
            List<String> uris = uris();
            List<NodeId> named = uris.stream()
                    .filter(uri -> uri.startsWith(prefix))
                    .map(uri -> NodeId.of(uri.substring(prefix.length())))
                    .toList();
            if (named.size() == 1 && (expected == null || named.contains(expected))) {
                return named.get(0);
            }
            throw new Denied(
                    Reason.WRONG_IDENTITY,
                    this + " is for " + (uris.isEmpty() ? "a client" : uris) + ", but must have the one name URI:"
                            + prefix + (expected == null ? "NODE" : expected)
                            + ": check the certificate and the address");
        } catch (CertificateParsingException | IllegalArgumentException unreadable) {
            throw new Denied(Reason.WRONG_IDENTITY, this + " has an unreadable name: " + unreadable.getMessage());
        }
    }

    private List<String> uris() throws CertificateParsingException {
        Collection<List<?>> names = first().getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> URI_NAME.equals(name.get(0)))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    /** For messages; the subject may be made up. */
    @Override
    public String toString() {
        return isEmpty()
                ? "No certificate"
                : "The certificate '"
                        + DenialLog.printable(first().getSubjectX500Principal().getName()) + "'";
    }
}
