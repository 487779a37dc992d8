package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificates and private keys in one file (RFC 7468), in their order. The JDK parses their contents. Text between
 * the blocks is a comment; whatever else cannot be used is an error that names the file and the line, but no content.
 */
final class PemFile {

    private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) ([A-Z0-9 #]{1,40})-----");
    private static final Pattern BROKEN_BOUNDARY = Pattern.compile("(BEGIN|END)[A-Z0-9 \\t]{1,40}(CERTIFICATE|KEY)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*$");

    /** What the first line of PEM becomes in Base64, as in the manifest of a Kubernetes secret. */
    private static final String ENCODED_TWICE = "LS0tLS1CRUdJTi";

    /** The tag with which certificates and keys begin. */
    private static final int DER_SEQUENCE = 0x30;

    /** How JKS and PKCS #12 begin, in hex: a magic number, or a sequence with the version 3 (RFC 7292 §4). */
    private static final Pattern KEY_STORE = Pattern.compile("feedfeed|30(80|81..|82....|83......)020103");

    private final Path file;
    private final List<X509Certificate> certificates = new ArrayList<>();
    private final List<byte[]> keys = new ArrayList<>();

    private PemFile(Path file) {
        this.file = file;
    }

    static PemFile parse(Path file, byte[] content) throws GeneralSecurityException {
        PemFile parsed = new PemFile(file);
        String text = COMMENT.matcher(TextFiles.decode(content)).replaceAll("");
        if (text.strip().startsWith(ENCODED_TWICE)) {
            throw parsed.unusable("is encoded in Base64 once more: decode it with 'base64 -d'");
        }
        if (KEY_STORE
                .matcher(HexFormat.of().formatHex(content, 0, Math.min(8, content.length)))
                .lookingAt()) {
            throw parsed.unusable("is a key store in PKCS #12 or JKS: export it as PEM, for example with"
                    + " 'openssl pkcs12 -noenc', or use Tls.keyStores");
        }
        if (content.length > 0 && content[0] == DER_SEQUENCE && !text.contains("-----")) {
            parsed.readDer(content);
        } else {
            parsed.readBlocks(text);
        }
        return parsed;
    }

    /** At least one, and none twice. */
    List<X509Certificate> certificates() throws GeneralSecurityException {
        if (certificates.isEmpty()) {
            throw unusable("must have a certificate, but has none: it begins with -----BEGIN CERTIFICATE-----");
        }
        return certificates.stream().distinct().toList();
    }

    boolean hasKey() {
        return !keys.isEmpty();
    }

    /** At least one, each in PKCS #8, PKCS #1 or SEC 1. */
    List<byte[]> keys() throws GeneralSecurityException {
        if (keys.isEmpty()) {
            throw unusable("must have a private key, but has none: it begins with a line like"
                    + " -----BEGIN PRIVATE KEY-----");
        }
        return keys;
    }

    Path path() {
        return file;
    }

    GeneralSecurityException unusable(String problem) {
        return new GeneralSecurityException(file + " " + problem);
    }

    /** A binary file has no label that tells what it is. */
    private void readDer(byte[] content) {
        try {
            certificates.addAll(KeyParser.derCertificates(content));
        } catch (CertificateException noCertificate) {
            keys.add(content);
        }
    }

    private void readBlocks(String text) throws GeneralSecurityException {
        Matcher boundary = BOUNDARY.matcher(text);
        int done = 0;
        while (boundary.find()) {
            MatchResult begin = boundary.toMatchResult();
            requireComment(text, done, begin.start());
            if (begin.group(1).equals("END")) {
                throw unusable("has the end of a block without its beginning" + at(text, begin.start()));
            }
            if (!boundary.find() || !boundary.group().equals("-----END " + begin.group(2) + "-----")) {
                throw unusable("is cut off: the " + begin.group(2) + at(text, begin.start()) + " has no end");
            }
            try {
                readBlock(begin.group(2), text.substring(begin.end(), boundary.start()));
            } catch (IllegalArgumentException wrong) {
                throw unusable(
                        "cannot be used: the " + begin.group(2) + at(text, begin.start()) + " " + wrong.getMessage());
            }
            done = boundary.end();
        }
        requireComment(text, done, text.length());
    }

    private void requireComment(String text, int from, int before) throws GeneralSecurityException {
        Matcher broken = BROKEN_BOUNDARY.matcher(text).region(from, before);
        if (broken.find()) {
            throw unusable("has a damaged BEGIN or END" + at(text, broken.start())
                    + ": it takes five hyphens on each side, and single spaces");
        }
    }

    private static String at(String text, int position) {
        return " in line "
                + (1 + text.chars().limit(position).filter(one -> one == '\n').count());
    }

    private void readBlock(String label, String body) {
        if (label.equals("ENCRYPTED PRIVATE KEY") || body.contains("Proc-Type:")) {
            throw new IllegalArgumentException("has a password: remove it with 'openssl pkey', or use a key store");
        }
        switch (label) {
            case "CERTIFICATE", "X509 CERTIFICATE", "X.509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7" ->
                readCertificates(label, base64(body));
            case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY" -> keys.add(base64(body));
            // Tools write these beside a key, which does not need them.
            case "EC PARAMETERS", "DH PARAMETERS", "PUBLIC KEY" -> {}
            default ->
                throw new IllegalArgumentException(
                        "is neither a certificate nor a private key in PKCS #8, PKCS #1 or SEC 1: remove or convert it");
        }
    }

    private void readCertificates(String label, byte[] der) {
        try {
            certificates.addAll(KeyParser.derCertificates(der));
        } catch (CertificateException malformed) {
            if (label.equals("TRUSTED CERTIFICATE")) {
                // They may forbid a use, so they must not be dropped silently.
                throw new IllegalArgumentException(
                        "has trust settings of OpenSSL, or is damaged: convert it with 'openssl x509'", malformed);
            }
            throw new IllegalArgumentException(
                    "is damaged, or no plain X.509 certificate (" + malformed.getMessage() + "): copy it again",
                    malformed);
        }
    }

    private static byte[] base64(String body) {
        try {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException("is not valid Base64: copy it again, with real line breaks", malformed);
        }
    }
}
