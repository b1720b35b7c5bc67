package io.highwater.console.access;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// The tokens of those who have signed in. A browser gets only a random id for its token: it sends its cookies to every
/// port of a host, and the id is of no use at a service.
///
/// Thread-safety: any thread.
@Component
final class SignIns {
    private static final int MAX_SIGN_INS = 500;
    private static final int ID_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final LinkedHashMap<String, String> tokens = LinkedHashMap.newLinkedHashMap(MAX_SIGN_INS);

    /// Returns the id. When there are too many, the one that was not used for the longest time ends.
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
