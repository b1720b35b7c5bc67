package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.controller.access.ScramControlManager;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.server.config.InvalidConfigurationException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Parses the initial SCRAM users of a new cluster, in the syntax of `kafka-storage.sh format --add-scram`.
public final class FirstUsers {
    private static final Pattern USER =
            Pattern.compile("\\G\\s*SCRAM-SHA-(256|512)=\\[(.*?)]\\s*(?:[;,](?=\\s*SCRAM-)|;?$)");
    private static final Pattern OPTION =
            Pattern.compile("\\G\\s*(name|password|saltedpassword|salt|iterations)=(?:\"([^\"]+)\"|([^,]+))(?:,|$)");

    private FirstUsers() {}

    /// @throws InvalidConfigurationException if the value is malformed; the message does not quote it
    public static List<MetadataRecord> parse(String text) {
        try {
            return all(USER, text).stream()
                    .map(user ->
                            MetadataRecord.of(credential(ScramHash.valueOf("SHA_" + user.group(1)), user.group(2))))
                    .toList();
        } catch (IllegalArgumentException _) {
            throw new InvalidConfigurationException(
                    List.of("--add-scram or highwater.scram.users: a user must be SCRAM-SHA-256=[name=a,password=b] or"
                            + " the same with SCRAM-SHA-512; iterations are 4096 to 16384; salt and saltedpassword"
                            + " are Base64"));
        }
    }

    private static UserScramCredentialRecord credential(ScramHash hash, String text) {
        var options = new HashMap<String, String>();
        all(OPTION, text)
                .forEach(option ->
                        options.put(option.group(1), Objects.requireNonNullElse(option.group(2), option.group(3))));
        int iterations = Integer.parseInt(
                options.getOrDefault("iterations", Integer.toString(ScramControlManager.MIN_ITERATIONS)));
        if (iterations < ScramControlManager.MIN_ITERATIONS || iterations > ScramControlManager.MAX_ITERATIONS) {
            throw new IllegalArgumentException("iterations");
        }
        String password = options.get("password");
        byte[] salt = password == null || options.containsKey("salt")
                ? Base64.getDecoder().decode(required(options, "salt"))
                : ScramHash.nonce().getBytes(UTF_8);
        byte[] salted = password == null
                ? Base64.getDecoder().decode(required(options, "saltedpassword"))
                : hash.salted(password, salt, iterations);
        return hash.credential(required(options, "name"), salted, salt, iterations);
    }

    private static String required(Map<String, String> options, String key) {
        return Optional.ofNullable(options.get(key)).orElseThrow(() -> new IllegalArgumentException(key));
    }

    private static List<MatchResult> all(Pattern part, String text) {
        List<MatchResult> parts = part.matcher(text).results().toList();
        if ((parts.isEmpty() ? 0 : parts.getLast().end()) != text.length()) {
            throw new IllegalArgumentException("text is left over");
        }
        return parts;
    }
}
