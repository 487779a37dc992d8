package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.transport.rsocket.Tls;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.function.SingletonSupplier;

/** Takes the key and the CAs from an SSL bundle, and follows its updates. */
final class SslBundleTls {

    private SslBundleTls() {}

    static Tls of(SslBundles bundles, String name) {
        AtomicReference<Supplier<Tls.Keys>> latest = new AtomicReference<>();
        bundles.addBundleUpdateHandler(name, updated -> latest.set(once(updated)));
        latest.compareAndSet(null, once(bundles.getBundle(name)));
        return Tls.supplied(
                "SSL bundle '" + name + "'", () -> requireNonNull(latest.get()).get());
    }

    /** Decrypting a key is slow. It is done when the transport asks, so that this reports a bad update. */
    private static Supplier<Tls.Keys> once(SslBundle bundle) {
        return SingletonSupplier.of(() -> {
            try {
                return new Tls.Keys(key(bundle), authorities(bundle.getStores().getTrustStore()));
            } catch (GeneralSecurityException unusable) {
                throw new IllegalArgumentException(
                        "Its key cannot be read: check key.password (" + unusable + ")", unusable);
            }
        })::obtain;
    }

    private static Optional<KeyStore.PrivateKeyEntry> key(SslBundle bundle) throws GeneralSecurityException {
        KeyStore store = bundle.getStores().getKeyStore();
        if (store == null) {
            return Optional.empty();
        }
        String chosen = bundle.getKey().getAlias();
        List<String> aliases = new ArrayList<>();
        for (String alias : chosen == null ? Collections.list(store.aliases()) : List.of(chosen)) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                aliases.add(alias);
            }
        }
        if (aliases.size() != 1) {
            throw new IllegalArgumentException(
                    "Its keystore has " + aliases.size() + " keys that fit: name one in key.alias");
        }
        String password = Optional.ofNullable(bundle.getKey().getPassword())
                .orElse(Objects.toString(bundle.getStores().getKeyStorePassword(), ""));
        return Optional.of((KeyStore.PrivateKeyEntry)
                store.getEntry(aliases.get(0), new KeyStore.PasswordProtection(password.toCharArray())));
    }

    private static List<X509Certificate> authorities(@Nullable KeyStore store) throws GeneralSecurityException {
        if (store == null) {
            throw new IllegalArgumentException("It has no truststore: add one with the CAs of the cluster");
        }
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias)) {
                found.add((X509Certificate) store.getCertificate(alias));
            }
        }
        return found;
    }
}
