package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// AWS Signature Version 4, in the `Authorization` header. Thread-safety: immutable.
public final class S3Signer {
    static final String CONTENT_HASH = "x-amz-content-sha256";

    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String HMAC = "HmacSHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String region;
    private final String accessKeyId;
    private final String secretAccessKey;
    private final String sessionToken;

    /// @param sessionToken empty unless the key is temporary
    public S3Signer(String region, String accessKeyId, String secretAccessKey, String sessionToken) {
        this.region = region;
        this.accessKeyId = accessKeyId;
        this.secretAccessKey = secretAccessKey;
        this.sessionToken = sessionToken;
    }

    /// The headers to send, without `Host`, which the HTTP client adds.
    ///
    /// @param uri     without a default port; path and query as by [#encode], the parameters sorted
    /// @param headers in lower case, with [#CONTENT_HASH]; all of them are signed
    Map<String, String> sign(String method, URI uri, Map<String, String> headers, Instant now) {
        String time = TIME.format(now);
        var signed = new TreeMap<>(headers);
        signed.put("host", uri.getRawAuthority());
        signed.put("x-amz-date", time);
        if (!sessionToken.isEmpty()) {
            signed.put("x-amz-security-token", sessionToken);
        }
        String names = String.join(";", signed.keySet());
        var request =
                new StringJoiner("\n").add(method).add(uri.getRawPath()).add(Objects.toString(uri.getRawQuery(), ""));
        signed.forEach((name, value) -> request.add(name + ":" + value));
        request.add("").add(names).add(signed.get(CONTENT_HASH));

        List<String> scope = List.of(time.substring(0, time.indexOf('T')), region, "s3", "aws4_request");
        byte[] key = ("AWS4" + secretAccessKey).getBytes(UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        String scopePath = String.join("/", scope);
        String text = String.join(
                "\n",
                ALGORITHM,
                time,
                scopePath,
                Digests.sha256Hex(request.toString().getBytes(UTF_8)));
        signed.put(
                "authorization",
                "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(
                                ALGORITHM,
                                accessKeyId,
                                scopePath,
                                names,
                                HexFormat.of().formatHex(hmac(key, text))));
        signed.remove("host");
        return signed;
    }

    /// Escapes all but the unreserved characters of RFC 3986.
    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no " + HMAC, e);
        }
    }
}
