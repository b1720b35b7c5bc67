package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The OAUTHBEARER mechanism: the client presents a JWT. Source: RFC 7628, KIP-255, KIP-768.
final class OAuthBearer implements Mechanism {
    static final String VALIDATOR = "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";

    private static final Logger LOG = LoggerFactory.getLogger(OAuthBearer.class);
    private static final Pattern MESSAGE = Pattern.compile(
            "(?s)n,(?:a=(?<as>[^,]*))?,(?:\\x01.*?)??\\x01auth=(?i:bearer) +(?<token>[\\w.~+/=-]{1,65536})\\x01.*");
    private static final String INVALID = "{\"status\":\"invalid_token\"}";

    private final ListenerConfig config;
    private final Jaas jaas;
    private final IdentityProvider provider;
    private final @Nullable JwtConsumer validator;
    private @Nullable SigningKeys keys;
    private final String userClaim;

    OAuthBearer(ListenerConfig config, boolean accepts) {
        this.config = config;
        this.jaas = Jaas.of(config, "OAuthBearerLoginModule");
        this.provider = new IdentityProvider(config, jaas);
        this.userClaim = jaas.options()
                .getOrDefault("unsecuredValidatorPrincipalClaimName", config.get(Settings.OAUTH_SUB_CLAIM_NAME));
        this.validator = accepts ? rules().setRequireExpirationTime().build() : null;
    }

    private JwtConsumerBuilder rules() {
        if (!config.get(Settings.OAUTH_JWKS_ENDPOINT_URL).isEmpty()) {
            return forSignedTokens();
        }
        // Unsigned tokens need an explicit option, so that a forgotten key setting does not open the listener.
        if (config.get(Settings.SASL_SERVER_HANDLER).equals(VALIDATOR)
                || jaas.options().keySet().stream().noneMatch(option -> option.startsWith("unsecured"))) {
            throw config.unusable(
                    "OAUTHBEARER needs sasl.oauthbearer.jwks.endpoint.url; for unsigned tokens in tests, give the"
                            + " login module the option unsecuredLoginStringClaim_sub");
        }
        LOG.warn("{} accepts unsigned tokens: every client can be any user", config);
        return new JwtConsumerBuilder()
                .setDisableRequireSignature()
                .setJwsAlgorithmConstraints(AlgorithmConstraints.ALLOW_ONLY_NONE)
                .setSkipDefaultAudienceValidation();
    }

    private JwtConsumerBuilder forSignedTokens() {
        List<String> audiences = config.get(Settings.OAUTH_EXPECTED_AUDIENCE);
        String issuer = config.get(Settings.OAUTH_EXPECTED_ISSUER);
        if (audiences.isEmpty() && !config.get(Settings.OAUTH_ALLOW_UNVERIFIED_AUDIENCE)) {
            throw config.unusable(
                    "set sasl.oauthbearer.expected.audience, or sasl.oauthbearer.allow.unverified.audience=true");
        }
        if (issuer.isEmpty() && !config.get(Settings.OAUTH_ALLOW_UNVERIFIED_ISSUER)) {
            throw config.unusable(
                    "set sasl.oauthbearer.expected.issuer, or sasl.oauthbearer.allow.unverified.issuer=true");
        }
        keys = new SigningKeys(config, provider);
        var rules = new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(AlgorithmConstraints.DISALLOW_NONE)
                .setVerificationKeyResolver(keys)
                .setRequireIssuedAt()
                .setAllowedClockSkewInSeconds(config.get(Settings.OAUTH_CLOCK_SKEW_SECONDS));
        if (!issuer.isEmpty()) {
            rules.setExpectedIssuer(issuer);
        }
        return audiences.isEmpty()
                ? rules.setSkipDefaultAudienceValidation()
                : rules.setExpectedAudience(audiences.toArray(String[]::new));
    }

    @Override
    public void refresh() {
        if (keys != null) {
            keys.refreshWhenOld();
        }
    }

    @Override
    public Verifier verifier() {
        return new Conversation();
    }

    @Override
    public Function<String, Prover> provers() {
        var tokens = new NodeToken(config, jaas, provider);
        return _ -> challenge -> {
            if (challenge != null && challenge.length > 0) {
                throw new LoginFailedException("the token of this node is refused");
            }
            return challenge == null
                    ? "n,,\1auth=Bearer %s\1\1".formatted(tokens.get()).getBytes(UTF_8)
                    : null;
        };
    }

    /// Describes the error without the library's message, which quotes the token.
    private static String reason(InvalidJwtException refusal) {
        if (refusal.hasExpired()) {
            return "the token has expired";
        }
        if (refusal.hasErrorCode(ErrorCodes.AUDIENCE_INVALID) || refusal.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
            return "the token is for another audience";
        }
        if (refusal.hasErrorCode(ErrorCodes.ISSUER_INVALID) || refusal.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
            return "the token is from another issuer";
        }
        return refusal.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)
                        || refusal.getCause() instanceof UnresolvableKeyException
                ? "no known key has signed the token"
                : "the token is malformed, unsigned, not valid yet, or lacks exp or iat";
    }

    /// The server side. An invalid token gets an error challenge, and the login fails once the client acknowledges
    /// it.
    private final class Conversation implements Verifier {
        private @Nullable String refusal;

        @Override
        public Step evaluate(byte[] message) throws LoginFailedException {
            if (refusal != null) {
                throw new LoginFailedException(refusal, INVALID);
            }
            Matcher parts = MESSAGE.matcher(new String(message, UTF_8));
            if (!parts.matches()) {
                throw new LoginFailedException("the message is malformed");
            }
            try {
                return accept(
                        Objects.requireNonNull(validator).processToClaims(parts.group("token")), parts.group("as"));
            } catch (InvalidJwtException e) {
                return refuse(reason(e));
            } catch (MalformedClaimException _) {
                return refuse("the claim %s of the token is no text".formatted(userClaim));
            }
        }

        private Step accept(JwtClaims claims, @Nullable String as)
                throws MalformedClaimException, LoginFailedException {
            String user = claims.getStringClaimValue(userClaim);
            if (user == null || user.isBlank()) {
                return refuse("the token lacks the claim " + userClaim);
            }
            if (as != null && !as.isEmpty() && !as.equals(user)) {
                throw LoginFailedException.foreignAuthorizationId();
            }
            return new Step(
                    new byte[0],
                    Principal.user(user),
                    claims.getExpirationTime().getValueInMillis());
        }

        private Step refuse(String reason) {
            refusal = reason;
            return Step.asking(INVALID.getBytes(UTF_8));
        }
    }
}
