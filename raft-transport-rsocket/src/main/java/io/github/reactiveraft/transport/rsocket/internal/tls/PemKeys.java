package io.github.reactiveraft.transport.rsocket.internal.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts together a private key, its certificate and their chain from PEM files, which may have them in any order. */
final class PemKeys {

    private static final Logger LOG = LoggerFactory.getLogger(PemKeys.class);

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_ZERO = HexFormat.of().parseHex("020100");

    /** The identifier rsaEncryption, and its empty parameters (RFC 8017 §A.1). */
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");

    /** The identifier id-ecPublicKey, which the curve follows (RFC 5480 §2.1.1). */
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private PemKeys() {}

    /** The two may be the same file. */
    static KeyParser.OwnKey own(PemFile certificateFile, PemFile keyFile) throws GeneralSecurityException, IOException {
        List<X509Certificate> certificates = certificateFile.certificates();
        List<byte[]> keys = keyFile.keys();
        for (byte[] encoded : keys) {
            for (X509Certificate certificate : certificates) {
                PrivateKey key = keyOf(certificate, encoded);
                if (key != null) {
                    if (keys.size() > 1) {
                        LOG.warn(
                                "{} has {} private keys; only that of the certificate is used",
                                keyFile.path(),
                                keys.size());
                    }
                    return new KeyParser.OwnKey(key, chain(certificate, certificateFile));
                }
            }
        }
        throw keyFile.unusable("has a key that is damaged, or does not belong to any certificate in "
                + certificateFile.path() + ": replace both");
    }

    /** @param keyFile the only file in which a private key is expected; null if there is none */
    static List<X509Certificate> authorities(PemFile file, @Nullable Path keyFile) throws GeneralSecurityException {
        List<X509Certificate> authorities = file.certificates();
        if (file.hasKey() && !file.path().equals(keyFile)) {
            throw file.unusable(
                    "has a private key, but is for the certificates of CAs, which everybody gets:" + " remove the key");
        }
        return authorities;
    }

    /** Null if it is not the key of this certificate. */
    private static @Nullable PrivateKey keyOf(X509Certificate certificate, byte[] encoded)
            throws GeneralSecurityException, IOException {
        PublicKey wanted = certificate.getPublicKey();
        for (byte[] pkcs8 : List.of(encoded, wrapped(encoded, wanted))) {
            try {
                PrivateKey key =
                        KeyFactory.getInstance(wanted.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
                if (KeyParser.isPair(key, wanted)) {
                    return key;
                }
            } catch (InvalidKeySpecException | InvalidKeyException | SignatureException other) {
                // It has the other form, or another algorithm, curve or length. The caller reports it if none fits.
            }
        }
        return null;
    }

    /**
     * PKCS #8 is a key in PKCS #1 or SEC 1 behind the name of its algorithm (RFC 5208 §5), which the certificate has.
     */
    private static byte[] wrapped(byte[] key, PublicKey wanted) throws GeneralSecurityException, IOException {
        byte[] algorithm = der(SEQUENCE, RSA);
        if (wanted instanceof ECPublicKey point) {
            AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
            curve.init(point.getParams());
            algorithm = der(SEQUENCE, EC, curve.getEncoded());
        }
        return der(SEQUENCE, VERSION_ZERO, algorithm, der(OCTET_STRING, key));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int byteCount = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(0x80 | byteCount);
            out.write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), Integer.BYTES - byteCount, byteCount);
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** The own certificate, then the issuer of each one before. */
    private static List<X509Certificate> chain(X509Certificate own, PemFile file) throws GeneralSecurityException {
        List<X509Certificate> rest = new ArrayList<>(file.certificates());
        List<X509Certificate> chain = new ArrayList<>();
        for (X509Certificate next = own; next != null; next = issuer(next, rest)) {
            rest.remove(next);
            chain.add(next);
        }
        if (!rest.isEmpty()) {
            throw file.unusable("has the certificate '" + rest.get(0).getSubjectX500Principal()
                    + "', which is not in the chain of '" + own.getSubjectX500Principal()
                    + "': remove it, or add the intermediate certificate between them");
        }
        return List.copyOf(chain);
    }

    private static @Nullable X509Certificate issuer(X509Certificate issued, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(one -> one.getSubjectX500Principal().equals(issued.getIssuerX500Principal()))
                .findFirst()
                .orElse(null);
    }
}
