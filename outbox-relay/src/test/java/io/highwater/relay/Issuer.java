package io.highwater.relay;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;

/// An identity provider with one operator.
///
/// @param setting the property that makes a relay require this issuer's tokens
record Issuer(String setting, String token) {
    static Issuer of(String operator, Path directory) throws JOSEException, IOException {
        var key = new RSAKeyGenerator(2048).generate();
        var encoded = Base64.getEncoder().encodeToString(key.toPublicKey().getEncoded());
        var file = Files.writeString(
                directory.resolve("issuer.pem"),
                "-----BEGIN PUBLIC KEY-----\n" + encoded + "\n-----END PUBLIC KEY-----");
        var claims = new JWTClaimsSet.Builder()
                .subject(operator)
                .audience("highwater")
                .claim("scope", "operator")
                .claim("exp", Instant.now().plusSeconds(3_600).getEpochSecond());
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims.build());
        token.sign(new RSASSASigner(key));
        return new Issuer(
                "--spring.security.oauth2.resourceserver.jwt.public-key-location=" + file.toUri(), token.serialize());
    }
}
