package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// The RFC 5802 functions for one hash algorithm. As in Apache Kafka, passwords are UTF-8 without SASLprep.
public enum ScramHash {
    SHA_256(1, 256),
    SHA_512(2, 512);

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int NONCE_BYTES = 18;

    private final byte id;
    private final int bits;

    ScramHash(int id, int bits) {
        this.id = (byte) id;
        this.bits = bits;
    }

    /// Returns the metadata record for a salted password. The mechanism must be 1 (SHA-256) or 2 (SHA-512).
    public static UserScramCredentialRecord credential(ScramCredentialUpsertion user) {
        return (user.mechanism() == SHA_256.id ? SHA_256 : SHA_512)
                .credential(user.name(), user.saltedPassword(), user.salt(), user.iterations());
    }

    UserScramCredentialRecord credential(String user, byte[] saltedPassword, byte[] salt, int iterations) {
        return new UserScramCredentialRecord()
                .name(user)
                .mechanism(id)
                .salt(salt)
                .iterations(iterations)
                .storedKey(digest(clientKey(saltedPassword)))
                .serverKey(serverKey(saltedPassword));
    }

    byte id() {
        return id;
    }

    byte[] clientKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Client Key");
    }

    byte[] serverKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Server Key");
    }

    /// Derives the salted password with PBKDF2, which is deliberately slow: it takes milliseconds.
    byte[] salted(String password, byte[] salt, int iterations) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, bits))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no PBKDF2", e);
        }
    }

    byte[] hmac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no HMAC", e);
        }
    }

    byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no SHA-2", e);
        }
    }

    /// Returns the XOR of two arrays, with the length of `first`.
    static byte[] xor(byte[] first, byte[] second) {
        byte[] result = Arrays.copyOf(second, first.length);
        for (int index = 0; index < result.length; index++) {
            result[index] ^= first[index];
        }
        return result;
    }

    static String nonce() {
        var bytes = new byte[NONCE_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
