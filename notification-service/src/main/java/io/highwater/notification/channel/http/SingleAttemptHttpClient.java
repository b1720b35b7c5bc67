package io.highwater.notification.channel.http;

import io.highwater.notification.channel.SendResult;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Sends the requests of provider SDKs without retries, which are left to the dead letter worker. The SDKs' own clients
/// would repeat failed requests, including an SMS after a server error.
///
/// Thread-safety: any thread.
public final class SingleAttemptHttpClient {
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(4);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT)
            .build();
    private final HttpErrorClassifier results;
    private final ProviderErrorClassifier classifier;

    public SingleAttemptHttpClient(HttpErrorClassifier results, ProviderErrorClassifier classifier) {
        this.results = results;
        this.classifier = classifier;
    }

    /// @return a response with a status below 400
    /// @throws FailedCallException on any other status, an I/O error or an interrupt
    public HttpResponse<byte[]> send(HttpRequest.Builder builder) {
        var request = builder.timeout(ANSWER).build();
        try {
            var response = client.send(request, BodyHandlers.ofByteArray());
            if (HttpErrorClassifier.isRefusal(response.statusCode())) {
                throw new FailedCallException(request.uri(), refusal(response));
            }
            return response;
        } catch (IOException e) {
            throw new FailedCallException(request.uri(), results.ofFailure(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new FailedCallException(request.uri(), HttpErrorClassifier.ofInterrupt());
        }
    }

    private SendResult refusal(HttpResponse<byte[]> response) {
        return classifier.of(new ProviderErrorClassifier.ErrorResponse(
                response.statusCode(),
                new String(response.body(), StandardCharsets.UTF_8),
                response.headers().firstValue("Retry-After").flatMap(results::wait)));
    }

    /// Returns `uri`'s path and query under `base`, because the SDKs hard-code their provider's host.
    public static URI at(URI base, URI uri) {
        var query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return URI.create(base + uri.getRawPath() + query);
    }
}
