package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.controller.access.ScramControlManager;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Authenticates this node to other nodes with SCRAM, and verifies that they know its credential.
final class ScramClient {
    private static final Pattern CHALLENGE = Pattern.compile("r=([^,]+),s=([^,]+),i=(\\d{1,5})(?:,.*)?");

    private final ScramHash hash;
    private final String user;
    private final String password;
    private String saltedWith = "";
    private byte[] salted = {};

    ScramClient(ScramHash hash, String user, String password) {
        this.hash = hash;
        this.user = user.replace("=", "=3D").replace(",", "=2C");
        this.password = password;
    }

    Mechanism.Prover prover() {
        return new Conversation();
    }

    /// Returns the salted password. The last result is cached, because all nodes send the same salt.
    private synchronized byte[] salted(String salt, int iterations) {
        if (!saltedWith.equals(salt + "," + iterations)) {
            salted = hash.salted(password, Base64.getDecoder().decode(salt), iterations);
            saltedWith = salt + "," + iterations;
        }
        return salted;
    }

    private final class Conversation implements Mechanism.Prover {
        private final String nonce = ScramHash.nonce();
        private final String first = "n=" + user + ",r=" + nonce;
        private @Nullable String signature;

        @Override
        public byte @Nullable [] respond(byte @Nullable [] challenge) throws LoginFailedException {
            if (challenge == null) {
                return ("n,," + first).getBytes(UTF_8);
            }
            if (signature == null) {
                return prove(new String(challenge, UTF_8)).getBytes(UTF_8);
            }
            if (!MessageDigest.isEqual(challenge, signature.getBytes(UTF_8))) {
                throw new LoginFailedException("the other node does not know the credential");
            }
            return null;
        }

        private String prove(String challenge) throws LoginFailedException {
            Matcher parts = CHALLENGE.matcher(challenge);
            if (!parts.matches()
                    || !parts.group(1).startsWith(nonce)
                    || Integer.parseInt(parts.group(3)) < ScramControlManager.MIN_ITERATIONS) {
                throw new LoginFailedException("the challenge of the other node is not valid");
            }
            byte[] secret = salted(parts.group(2), Integer.parseInt(parts.group(3)));
            byte[] clientKey = hash.clientKey(secret);
            String last = "c=biws,r=" + parts.group(1);
            String transcript = String.join(",", first, challenge, last);
            signature = "v=" + ScramHash.base64(hash.hmac(hash.serverKey(secret), transcript));
            return last + ",p="
                    + ScramHash.base64(ScramHash.xor(clientKey, hash.hmac(hash.digest(clientKey), transcript)));
        }
    }
}
