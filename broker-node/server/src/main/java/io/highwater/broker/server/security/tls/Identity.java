package io.highwater.broker.server.security.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/// A private key and its certificate chain, with checks for common configuration mistakes.
///
/// @param chain the certificates, starting with the node's own
record Identity(PrivateKey key, List<X509Certificate> chain) {
    static Identity of(PrivateKeyEntry entry) {
        return new Identity(
                entry.getPrivateKey(),
                Arrays.stream(entry.getCertificateChain())
                        .map(X509Certificate.class::cast)
                        .toList());
    }

    String subject() {
        return chain.getFirst().getSubjectX500Principal().getName();
    }

    Instant expiry() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    Collection<List<?>> alternativeNames() {
        try {
            return Objects.requireNonNullElse(chain.getFirst().getSubjectAlternativeNames(), List.of());
        } catch (GeneralSecurityException _) {
            return List.of();
        }
    }

    /// Whether the key belongs to the first certificate.
    boolean isPair() throws GeneralSecurityException {
        if (key instanceof RSAKey own && chain.getFirst().getPublicKey() instanceof RSAKey certified) {
            return own.getModulus().equals(certified.getModulus());
        }
        var signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(chain.getFirst().getPublicKey());
        signature.update((byte) 0);
        return signature.verify(signed);
    }

    /// Returns a problem description if the certificate is expired or not yet valid.
    Optional<String> outdated() {
        Instant start = chain.getFirst().getNotBefore().toInstant();
        Instant now = Instant.now();
        return now.isBefore(start) || now.isAfter(expiry())
                ? Optional.of("the certificate of %s is expired or not valid yet: it is valid from %s until %s"
                        .formatted(subject(), start, expiry()))
                : Optional.empty();
    }

    /// Returns a problem description if a client with this trust store would reject the certificate chain.
    Optional<String> untrusted(X509TrustManager trust) {
        try {
            trust.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of(
                    "the trust store does not accept the chain of %s, which ends at the issuer %s; an intermediate certificate may be missing (%s)"
                            .formatted(
                                    subject(),
                                    chain.getLast().getIssuerX500Principal().getName(),
                                    e.getMessage()));
        }
    }

    /// Omits the private key.
    @Override
    public String toString() {
        return "%s, valid until %s".formatted(subject(), expiry());
    }
}
