package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Collection;
import java.util.Optional;

/// The `delegation.token.secret.key`. A token's password is derived from it and the token id, and is never stored.
public final class TokenSecret {
    private final byte[] key;

    /// @param key the secret key; empty if delegation tokens are disabled
    public TokenSecret(String key) {
        this.key = key.getBytes(UTF_8);
    }

    public boolean isSet() {
        return key.length > 0;
    }

    public byte[] hmac(String tokenId) {
        return ScramHash.SHA_512.hmac(key, tokenId);
    }

    /// Returns the id of the token with this HMAC. Takes time linear in the number of tokens.
    public Optional<String> find(Collection<String> ids, byte[] hmac) {
        return ids.stream().filter(id -> MessageDigest.isEqual(hmac(id), hmac)).findFirst();
    }
}
