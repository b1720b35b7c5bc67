package io.highwater.console.access;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Stores the tokens of signed-in operators. A browser gets only a random id, which no service accepts, because it
/// sends its cookies to every port of a host.
///
/// Thread-safety: any thread.
@Component
final class SignIns {
    private static final int MAX_SIGN_INS = 500;
    private static final int ID_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final LinkedHashMap<String, String> tokens = LinkedHashMap.newLinkedHashMap(MAX_SIGN_INS);

    /// Stores the token and returns its id. Evicts the least recently used sign-in when there are too many.
    synchronized String begin(String token) {
        byte[] bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        String id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        tokens.put(id, token);
        if (tokens.size() > MAX_SIGN_INS) {
            tokens.pollFirstEntry();
        }
        return id;
    }

    synchronized Optional<String> tokenOf(String id) {
        var token = Optional.ofNullable(tokens.get(id));
        token.ifPresent(used -> tokens.putLast(id, used));
        return token;
    }

    synchronized void end(String id) {
        tokens.remove(id);
    }
}
