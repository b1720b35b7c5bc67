package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.highwater.runner.PlatformException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;

/// Signs JWTs for a platform that has no identity provider.
public record Tokens(Secrets secrets) {
    static final String AUDIENCE = "highwater";

    static final String KEY = "tokens.key";
    private static final Duration FOR_A_COMMAND = Duration.ofDays(2);

    /// Returns whether this platform's services require tokens.
    public boolean areNeeded() {
        return Account.all().stream()
                .map(account -> ProcessSettings.of(account.process()))
                .filter(secrets::has)
                .anyMatch(file -> secrets.properties(file).containsKey(ProcessSettings.JWT_AUDIENCES));
    }

    /// Returns the token for the runner's commands: `HIGHWATER_TOKEN`, else an operator token if one is required.
    public Optional<String> ofRunner() {
        return given().or(
                        () -> areNeeded() ? Optional.of(issue("runner", "operator", FOR_A_COMMAND)) : Optional.empty());
    }

    /// Returns `HIGHWATER_TOKEN`, which is set for a platform with another issuer or on another machine.
    public static Optional<String> given() {
        return Optional.ofNullable(System.getenv("HIGHWATER_TOKEN"))
                .map(String::strip)
                .filter(token -> !token.isEmpty());
    }

    /// @param scope `operator` or `customer`
    public String issue(String user, String scope, Duration lifetime) {
        Instant now = Instant.now();
        var claims = new JWTClaimsSet.Builder()
                .subject(user)
                .claim("scope", scope)
                .audience(AUDIENCE)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(lifetime)))
                .build();
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256)
                        .type(JOSEObjectType.JWT)
                        .build(),
                claims);
        try {
            token.sign(new RSASSASigner(key()));
            return token.serialize();
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /// Returns the public key in PEM format, generating the key pair if there is none.
    String publicKey() {
        try {
            if (!secrets.has(KEY)) {
                var generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(2048);
                secrets.write(
                        KEY,
                        Secrets.pem(
                                        "PRIVATE KEY",
                                        generator.generateKeyPair().getPrivate().getEncoded())
                                .getBytes(UTF_8));
            }
            RSAPrivateCrtKey key = key();
            return Secrets.pem(
                    "PUBLIC KEY",
                    KeyFactory.getInstance("RSA")
                            .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()))
                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    private RSAPrivateCrtKey key() throws GeneralSecurityException {
        byte[] encoded = Base64.getMimeDecoder().decode(secrets.read(KEY).replaceAll("-----[A-Z ]+-----", ""));
        return (RSAPrivateCrtKey) KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    private PlatformException unusable(Exception cause) {
        return new PlatformException(
                "%s is no RSA key of 2048 bits or more. Remove it, and the next start makes a new one"
                        .formatted(secrets.folder().resolve(KEY)),
                cause);
    }
}
