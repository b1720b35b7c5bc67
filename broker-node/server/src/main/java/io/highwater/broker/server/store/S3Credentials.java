package io.highwater.broker.server.store;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/// The credentials that sign S3 requests. Thread-safety: any thread.
public final class S3Credentials implements AwsCredentialsProvider, AutoCloseable {
    /// Matches the error message of a credentials provider that is not configured.
    private static final Pattern UNUSED =
            Pattern.compile("must be specified|must be set|contained no credentials|variables are set");

    private final AwsCredentialsProvider provider;
    private volatile @Nullable AwsCredentials latest;

    private S3Credentials(AwsCredentialsProvider provider) {
        this.provider = provider;
    }

    /// @param token the session token; empty for long-term keys
    public static S3Credentials fixed(String id, String secret, String token) {
        return new S3Credentials(StaticCredentialsProvider.create(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token)));
    }

    /// Uses the SDK's default chain, which renews expiring credentials. Each lookup starts at the first provider;
    /// otherwise a pod whose web identity fails once at startup would keep its machine's role.
    public static S3Credentials defaultChain() {
        return new S3Credentials(DefaultCredentialsProvider.builder()
                .reuseLastProviderEnabled(false)
                .build());
    }

    boolean isFixed() {
        return provider instanceof StaticCredentialsProvider;
    }

    /// @throws StoreException if the chain finds no credentials
    @Override
    public AwsCredentials resolveCredentials() {
        try {
            AwsCredentials found = provider.resolveCredentials();
            latest = found;
            return found;
        } catch (RuntimeException e) {
            throw StoreException.quoting(
                    "the AWS SDK finds no credentials",
                    withoutUnusedProviders(String.valueOf(e.getMessage())),
                    "give the node a role, a web identity, a profile or keys");
        }
    }

    /// Reduces the chain's message, which lists every provider and its error, to those of configured providers.
    private static String withoutUnusedProviders(String message) {
        return Arrays.stream(message.replaceFirst("(?s).*?\\) : \\[(.*)]", "$1").split(", (?=\\w+Provider\\()"))
                .filter(failure -> !UNUSED.matcher(failure).find())
                .collect(Collectors.joining(", "));
    }

    /// Hides the credentials in a message, because some stores echo the key in their errors.
    String redact(String text) {
        List<String> secrets = switch (latest) {
            case null -> List.of();
            case AwsSessionCredentials session ->
                List.of(session.accessKeyId(), session.secretAccessKey(), session.sessionToken());
            case AwsCredentials keys -> List.of(keys.accessKeyId(), keys.secretAccessKey());
        };
        String redacted = text;
        for (String secret : secrets) {
            redacted = redacted.replaceAll("(?<!\\w)" + Pattern.quote(secret) + "(?!\\w)", "[hidden]");
        }
        return redacted;
    }

    @Override
    public void close() {
        if (provider instanceof DefaultCredentialsProvider chain) {
            chain.close();
        }
    }
}
