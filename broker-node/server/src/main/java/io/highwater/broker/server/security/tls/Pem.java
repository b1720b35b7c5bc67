package io.highwater.broker.server.security.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// Parses PEM certificates and keys. Ignores text around the blocks, and white space and escaped line breaks such as
/// `\n` within them.
final class Pem {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END");

    private Pem() {}

    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        var certificates = new ArrayList<X509Certificate>();
        for (byte[] block : blocks(text, "CERTIFICATE")) {
            certificates.add((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate in PEM");
        }
        return certificates;
    }

    /// @param password decrypts the key, if it is encrypted
    static PrivateKey key(String text, X509Certificate own, String password) throws GeneralSecurityException {
        List<byte[]> plain = blocks(text, "PRIVATE KEY");
        List<byte[]> encrypted = blocks(text, "ENCRYPTED PRIVATE KEY");
        if (plain.size() + encrypted.size() != 1) {
            throw new GeneralSecurityException(
                    "it needs exactly one key in PKCS#8; 'openssl pkcs8 -topk8' converts other forms");
        }
        var spec =
                plain.isEmpty() ? decrypt(encrypted.getFirst(), password) : new PKCS8EncodedKeySpec(plain.getFirst());
        try {
            return KeyFactory.getInstance(own.getPublicKey().getAlgorithm()).generatePrivate(spec);
        } catch (InvalidKeySpecException e) {
            throw new GeneralSecurityException(
                    "the key does not belong to the first certificate, %s; the order is the node's own certificate, then its authorities"
                            .formatted(own.getSubjectX500Principal().getName()),
                    e);
        }
    }

    private static EncryptedPrivateKeyInfo encrypted(byte[] block) throws GeneralSecurityException {
        try {
            return new EncryptedPrivateKeyInfo(block);
        } catch (IOException e) {
            throw new GeneralSecurityException(
                    "the key is encrypted in a way that Java cannot read, such as 3DES; 'openssl pkcs8 -topk8 -v2"
                            + " aes256' converts it",
                    e);
        }
    }

    private static PKCS8EncodedKeySpec decrypt(byte[] block, String password) throws GeneralSecurityException {
        var encrypted = encrypted(block);
        var secret = SecretKeyFactory.getInstance(encrypted.getAlgName())
                .generateSecret(new PBEKeySpec(password.toCharArray()));
        var cipher = Cipher.getInstance(encrypted.getAlgName());
        try {
            cipher.init(Cipher.DECRYPT_MODE, secret, encrypted.getAlgParameters());
            return encrypted.getKeySpec(cipher);
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException("ssl.key.password does not open the key", e);
        }
    }

    private static List<byte[]> blocks(String text, String label) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(label))
                .map(block -> Base64.getMimeDecoder().decode(block.group(2).replaceAll("\\\\[rn]", "")))
                .toList();
    }
}
