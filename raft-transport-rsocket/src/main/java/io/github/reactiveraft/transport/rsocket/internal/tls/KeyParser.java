package io.github.reactiveraft.transport.rsocket.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Parses key stores, and keys and certificates in DER. */
public final class KeyParser {

    /** A key, and its certificate followed by intermediate ones. */
    record OwnKey(PrivateKey key, List<X509Certificate> chain) {}

    private KeyParser() {}

    static List<X509Certificate> derCertificates(byte[] content) throws CertificateException {
        return x509(CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(content)));
    }

    private static OwnKey pkcs8Key(List<X509Certificate> chain, byte[] key) throws GeneralSecurityException {
        KeyFactory keys = KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm());
        return matching(keys.generatePrivate(new PKCS8EncodedKeySpec(key)), chain);
    }

    /** The CAs, then any own certificates and key: bytes that can be compared like those of files. */
    public static List<byte[]> encoded(Optional<KeyStore.PrivateKeyEntry> ownKey, List<X509Certificate> authorities)
            throws GeneralSecurityException {
        KeyStore.PrivateKeyEntry own = ownKey.orElse(null);
        if (own == null) {
            return List.of(der(authorities));
        }
        byte[] key = own.getPrivateKey().getEncoded();
        if (key == null) {
            throw new KeyException("The key cannot leave its device: use one that can be exported");
        }
        return List.of(der(authorities), der(List.of(own.getCertificateChain())), key);
    }

    static KeyMaterial decoded(List<byte[]> encoded) throws GeneralSecurityException, IOException {
        OwnKey own = encoded.size() == 1 ? null : pkcs8Key(derCertificates(encoded.get(1)), encoded.get(2));
        return new KeyMaterial(own, derCertificates(encoded.get(0)));
    }

    private static byte[] der(List<? extends Certificate> certificates) throws CertificateException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Certificate certificate : certificates) {
            all.writeBytes(certificate.getEncoded());
        }
        return all.toByteArray();
    }

    static OwnKey storedKey(byte[] content, char[] password) throws GeneralSecurityException, IOException {
        KeyStore store = store(content, password);
        List<OwnKey> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key) {
                found.add(matching(key, x509(List.of(store.getCertificateChain(alias)))));
            }
        }
        if (found.size() != 1) {
            throw new KeyStoreException("The key store must have one key, but has " + found.size());
        }
        return found.get(0);
    }

    static List<X509Certificate> storedCertificates(byte[] content, char[] password)
            throws GeneralSecurityException, IOException {
        KeyStore store = store(content, password);
        List<Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias)) {
                found.add(store.getCertificate(alias));
            }
        }
        return x509(found);
    }

    /** This type reads JKS, too. */
    private static KeyStore store(byte[] content, char[] password) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(content), password);
        return store;
    }

    private static List<X509Certificate> x509(Collection<? extends Certificate> found) throws CertificateException {
        if (found.isEmpty()) {
            throw new CertificateException("A file for certificates or CAs has none");
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    /** Two files are not replaced at once. With a key of another certificate, every handshake would fail. */
    private static OwnKey matching(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        if (!isPair(key, chain.get(0).getPublicKey())) {
            throw new KeyException("The key does not belong to the certificate: replace both");
        }
        return new OwnKey(key, chain);
    }

    static boolean isPair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update((byte) 1);
        return signature.verify(signed);
    }
}
