package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.controller.access.ScramControlManager;
import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.core.controller.security.SecurityImage.ScramUser;
import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.settings.Settings;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// SCRAM without channel binding, for users and for delegation tokens. Source: RFC 5802, KIP-84, KIP-48.
final class Scram implements Mechanism {
    private static final Pattern FIRST = Pattern.compile(
            "(?<header>[ny],(?:a=(?<as>[^,]*))?,)(?<bare>n=(?<user>[^,]+),r=(?<nonce>[^,]+)(?<extensions>,.*)?)");
    private static final Pattern LAST =
            Pattern.compile("(?<bare>c=(?<header>[^,]*),r=(?<nonce>[^,]+)(?:,.*)?),p=(?<proof>[^,]*)");
    /// Limits the message size, because a connection retains the first message until the second arrives.
    private static final int MAX_MESSAGE_BYTES = 4_096;
    private static final int SALT_BYTES = 25;

    private final ScramHash hash;
    private final ListenerConfig config;
    private final Jaas jaas;
    private final Supplier<SecurityImage> users;
    private final TokenSecret tokens;
    private final byte[] decoyKey = ScramHash.nonce().getBytes(UTF_8);

    /// @param principal null for a decoy account, which makes an unknown user look like a wrong password
    private record Account(
            UserScramCredentialRecord credential, @Nullable Principal principal, long expiresAtMs) {}

    Scram(ScramHash hash, ListenerConfig config, Supplier<SecurityImage> users) {
        this.hash = hash;
        this.config = config;
        this.jaas = Jaas.of(config, "ScramLoginModule");
        this.users = users;
        this.tokens = new TokenSecret(Settings.TOKEN_SECRET.in(config.values()));
    }

    @Override
    public Verifier verifier() {
        return new Conversation();
    }

    @Override
    public Function<String, Prover> provers() {
        var client = new ScramClient(hash, jaas.required(config, "username"), jaas.required(config, "password"));
        return _ -> client.prover();
    }

    private Account ofUser(String name) {
        var credential = users.get().credentials().get(new ScramUser(name, hash.id()));
        return credential == null ? decoy(name) : new Account(credential, Principal.user(name), Step.NEVER);
    }

    private Account ofToken(String id) {
        DelegationTokenRecord token = users.get().tokens().get(id);
        if (token == null || !tokens.isSet() || token.expirationTimestamp() < System.currentTimeMillis()) {
            return decoy(id);
        }
        byte[] salted = hash.salted(ScramHash.base64(tokens.hmac(id)), salt(id), ScramControlManager.MIN_ITERATIONS);
        var owner = new Principal(token.owner().substring(token.owner().indexOf(':') + 1), true);
        return new Account(
                hash.credential(id, salted, salt(id), ScramControlManager.MIN_ITERATIONS),
                owner,
                token.expirationTimestamp());
    }

    private Account decoy(String name) {
        return new Account(hash.credential(name, decoyKey, salt(name), ScramControlManager.MIN_ITERATIONS), null, 0);
    }

    /// Derives a decoy account's salt, in the format that Apache Kafka's tools generate.
    private byte[] salt(String name) {
        return Arrays.copyOf(
                new BigInteger(1, hash.hmac(decoyKey, name))
                        .toString(Character.MAX_RADIX)
                        .getBytes(UTF_8),
                SALT_BYTES);
    }

    private static MatchResult parse(Pattern form, byte[] message) throws LoginFailedException {
        Matcher parts = form.matcher(message.length > MAX_MESSAGE_BYTES ? "" : new String(message, UTF_8));
        if (!parts.matches()) {
            throw new LoginFailedException("the message is malformed");
        }
        return parts;
    }

    private final class Conversation implements Verifier {
        private final String ownNonce = ScramHash.nonce();
        private Verifier next = this::first;

        @Override
        public Step evaluate(byte[] message) throws LoginFailedException {
            return next.evaluate(message);
        }

        private Step first(byte[] message) throws LoginFailedException {
            MatchResult first = parse(FIRST, message);
            String as = first.group("as");
            if (as != null && !as.isEmpty() && !as.equals(first.group("user"))) {
                throw LoginFailedException.foreignAuthorizationId();
            }
            String name = first.group("user").replace("=2C", ",").replace("=3D", "=");
            boolean isToken =
                    (first.group("extensions") + ",").toLowerCase(Locale.ROOT).contains(",tokenauth=true,");
            Account account = isToken ? ofToken(name) : ofUser(name);
            String challenge = "r=%s%s,s=%s,i=%s"
                    .formatted(
                            first.group("nonce"),
                            ownNonce,
                            ScramHash.base64(account.credential().salt()),
                            account.credential().iterations());
            next = answer -> last(account, first, challenge, parse(LAST, answer));
            return Step.asking(challenge.getBytes(UTF_8));
        }

        private Step last(Account account, MatchResult first, String challenge, MatchResult last)
                throws LoginFailedException {
            String nonce = first.group("nonce") + ownNonce;
            // librdkafka before 2.6.1 prepends its nonce again. The server nonce is still there to prevent replays.
            if (!List.of(nonce, first.group("nonce") + nonce).contains(last.group("nonce"))
                    || !last.group("header")
                            .equals(ScramHash.base64(first.group("header").getBytes(UTF_8)))) {
                throw new LoginFailedException(
                        "the nonce or header of the client's final message does not match this login");
            }
            String transcript = String.join(",", first.group("bare"), challenge, last.group("bare"));
            byte[] storedKey = account.credential().storedKey();
            byte[] clientKey =
                    ScramHash.xor(Base64.getDecoder().decode(last.group("proof")), hash.hmac(storedKey, transcript));
            Principal principal = account.principal();
            if (!MessageDigest.isEqual(hash.digest(clientKey), storedKey) || principal == null) {
                throw new LoginFailedException(
                        principal == null
                                ? "unknown user, or unknown or expired token"
                                : "wrong password of user " + principal.name());
            }
            String signature =
                    "v=" + ScramHash.base64(hash.hmac(account.credential().serverKey(), transcript));
            return new Step(signature.getBytes(UTF_8), principal, account.expiresAtMs());
        }
    }
}
