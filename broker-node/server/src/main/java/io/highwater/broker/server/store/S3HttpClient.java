package io.highwater.broker.server.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/// Wraps the SDK's `HttpURLConnection` client for calls within a [Transfer]. That client leaks the socket of a failed
/// request, and accepts a truncated response as a short one, such as an empty listing. This wrapper closes the socket,
/// and throws so that the SDK retries.
final class S3HttpClient implements SdkHttpClient {
    static final int PARTIAL_CONTENT = 206;
    static final String BROKE_OFF = "the answer broke off";

    /// The limit for a buffered response, to protect the heap. It is several times the largest manifest.
    private static final int MAX_BODY_BYTES = 24 * 1024 * 1024;

    private final SdkHttpClient delegate = UrlConnectionHttpClient.create(S3HttpClient::open);

    /// Opens a connection with the JVM's proxies and trust store, and without timeouts.
    private static HttpURLConnection open(URI uri) {
        try {
            return (HttpURLConnection) uri.toURL().openConnection();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        ExecutableHttpRequest prepared = delegate.prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                Transfer.current().reportTraffic();
                try {
                    HttpExecuteResponse answer = prepared.call();
                    Transfer.current().reportTraffic();
                    return answer.httpResponse().statusCode() == PARTIAL_CONTENT
                            ? answer
                            : buffered(request.httpRequest().method(), answer);
                } catch (IOException | RuntimeException e) {
                    abort();
                    throw e;
                }
            }

            @Override
            public void abort() {
                prepared.abort();
            }
        };
    }

    private static HttpExecuteResponse buffered(SdkHttpMethod method, HttpExecuteResponse answer) throws IOException {
        SdkHttpResponse head = answer.httpResponse();
        if (answer.responseBody().isEmpty()) {
            return answer;
        }
        byte[] body = readAll(answer.responseBody().get());
        // A response that is truncated within its headers has neither a Content-Length nor a body.
        int leastBytes = method == SdkHttpMethod.GET && head.isSuccessful() ? 1 : 0;
        if (body.length
                < head.firstMatchingHeader("Content-Length")
                        .map(Long::parseLong)
                        .orElse((long) leastBytes)) {
            throw new IOException(BROKE_OFF);
        }
        return HttpExecuteResponse.builder()
                .response(head)
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(body)))
                .build();
    }

    private static byte[] readAll(InputStream body) throws IOException {
        var all = new ByteArrayOutputStream();
        try (body) {
            for (byte[] piece; (piece = body.readNBytes(Transfer.PIECE_BYTES)).length > 0; all.writeBytes(piece)) {
                Transfer.current().reportTraffic();
                if (all.size() > MAX_BODY_BYTES) {
                    throw new StoreException(
                            "an answer has more than %s bytes; %s".formatted(MAX_BODY_BYTES, S3Errors.CHECK_ENDPOINT));
                }
            }
        }
        return all.toByteArray();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
