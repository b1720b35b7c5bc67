package io.highwater.broker.server.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Configures the AWS SDK's client to work with S3-compatible stores too. ADR 55 lists the changed defaults.
final class S3Clients {
    private static final int ATTEMPTS = 3;

    /// The back-off after throttling. With half jitter it is at least 1 s, R2's minimum between writes to a key.
    private static final Duration THROTTLED_PAUSE = Duration.ofSeconds(2);

    /// The body size from which `Expect: 100-continue` is sent: only if it may not fit into the socket buffer.
    /// `HttpURLConnection` reports only the status of an error after that header, and nothing of one during a
    /// write.
    private static final long ASK_FIRST_BYTES = 1024 * 1024;

    private static final List<String> PROFILE_FILES = List.of("aws.configFile", "aws.sharedCredentialsFile");

    private S3Clients() {}

    static S3Client create(S3Bucket bucket, S3Credentials credentials) {
        var overrides = ClientOverrideConfiguration.builder().retryStrategy(retries());
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(bucket.region()))
                .forcePathStyle(bucket.isPathStyle())
                .credentialsProvider(credentials)
                .httpClient(new S3HttpClient())
                // Other stores reject some SDK checksums and encodings. Each body has a Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(
                        s3 -> s3.chunkedEncodingEnabled(false).expectContinueThresholdInBytes(ASK_FIRST_BYTES));
        // The SDK rejects dual-stack and FIPS in combination with an endpoint override.
        bucket.endpoint()
                .ifPresent(url ->
                        builder.endpointOverride(url).dualstackEnabled(false).fipsEnabled(false));
        if (!credentials.isFixed()) {
            return builder.overrideConfiguration(overrides.build()).build();
        }
        // With static keys, ignore the machine's AWS profiles, which are meant for other programs.
        overrides.defaultProfileFile(ProfileFile.aggregator().build());
        builder.defaultsMode(DefaultsMode.STANDARD).overrideConfiguration(overrides.build());
        try {
            return builder.build();
        } catch (IllegalArgumentException _) {
            return buildWithoutProfiles(builder);
        }
    }

    /// Hides the machine's profile files, which only system properties can do. The SDK parses them even when given
    /// others, and fails on some that the AWS CLI accepts, such as those with indented lines.
    private static synchronized S3Client buildWithoutProfiles(S3ClientBuilder builder) {
        var before = new HashMap<String, @Nullable String>();
        PROFILE_FILES.forEach(name -> before.put(name, System.setProperty(name, "no-aws-profiles")));
        try {
            return builder.build();
        } finally {
            before.forEach((name, value) -> System.getProperties().compute(name, (_, _) -> value));
        }
    }

    /// Returns the retry strategy, to which the SDK adds its default conditions. The circuit breaker is off: it
    /// would suspend retries after an outage, just when the store throttles the backlog of uploads.
    private static RetryStrategy retries() {
        return DefaultRetryStrategy.standardStrategyBuilder()
                .maxAttempts(ATTEMPTS)
                .retryOnException(error -> error instanceof S3Exception refusal
                        && (refusal.statusCode() == 409 || refusal.statusCode() >= 500))
                .throttlingBackoffStrategy(
                        BackoffStrategy.exponentialDelayHalfJitter(THROTTLED_PAUSE, THROTTLED_PAUSE.multipliedBy(2)))
                .circuitBreakerEnabled(false)
                .build();
    }
}
