package io.highwater.relay.benchmarks;

import java.io.IOException;
import java.time.Duration;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.core.retry.Retryable;

/// Waits for a server that is starting.
public final class Startup {
    private static final RetryTemplate RETRY = new RetryTemplate(
            RetryPolicy.builder().maxRetries(600).delay(Duration.ofMillis(200)).build());

    private Startup() {}

    /// Retries the first request until it succeeds.
    public static void await(String server, Retryable<?> firstRequest) throws IOException {
        try {
            RETRY.execute(firstRequest);
        } catch (RetryException e) {
            throw new IOException(server + " did not start; see target/logs", e.getCause());
        }
    }
}
