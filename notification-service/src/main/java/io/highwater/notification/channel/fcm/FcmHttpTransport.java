package io.highwater.notification.channel.fcm;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import io.highwater.notification.channel.http.SingleAttemptHttpClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Executes the Firebase SDK's requests without retries. Messages go to the configured base URL, and access token
/// requests to the URL in the service account.
final class FcmHttpTransport extends HttpTransport {
    private static final String MESSAGES_HOST = "fcm.googleapis.com";

    private final URI baseUrl;
    private final SingleAttemptHttpClient call;

    FcmHttpTransport(URI baseUrl, SingleAttemptHttpClient call) {
        this.baseUrl = baseUrl;
        this.call = call;
    }

    @Override
    protected LowLevelHttpRequest buildRequest(String method, String url) {
        var uri = URI.create(url);
        return new Request(
                method, MESSAGES_HOST.equals(uri.getHost()) ? SingleAttemptHttpClient.at(baseUrl, uri) : uri);
    }

    private final class Request extends LowLevelHttpRequest {
        private final String method;
        private final HttpRequest.Builder http;

        Request(String method, URI uri) {
            this.method = method;
            this.http = HttpRequest.newBuilder(uri);
        }

        /// Skips `Content-Length` and `Connection`, which the JDK's HTTP client sets itself.
        @Override
        public void addHeader(String name, String value) {
            if (!name.equalsIgnoreCase("Content-Length") && !name.equalsIgnoreCase("Connection")) {
                http.header(name, value);
            }
        }

        @Override
        public LowLevelHttpResponse execute() throws IOException {
            var body = new ByteArrayOutputStream();
            if (getStreamingContent() != null) {
                getStreamingContent().writeTo(body);
                addHeader("Content-Type", getContentType());
            }
            if (getContentEncoding() != null) {
                addHeader("Content-Encoding", getContentEncoding());
            }
            return new Answer(call.send(http.method(method, BodyPublishers.ofByteArray(body.toByteArray()))));
        }
    }

    private static final class Answer extends LowLevelHttpResponse {
        private final HttpResponse<byte[]> response;
        private final List<Map.Entry<String, String>> headers;

        Answer(HttpResponse<byte[]> response) {
            this.response = response;
            this.headers = response.headers().map().entrySet().stream()
                    .flatMap(header -> header.getValue().stream().map(value -> Map.entry(header.getKey(), value)))
                    .toList();
        }

        @Override
        public InputStream getContent() {
            return new ByteArrayInputStream(response.body());
        }

        @Override
        public @Nullable String getContentEncoding() {
            return first("Content-Encoding");
        }

        @Override
        public long getContentLength() {
            return response.body().length;
        }

        @Override
        public @Nullable String getContentType() {
            return first("Content-Type");
        }

        @Override
        public String getStatusLine() {
            return "HTTP/1.1 " + response.statusCode();
        }

        @Override
        public int getStatusCode() {
            return response.statusCode();
        }

        @Override
        public @Nullable String getReasonPhrase() {
            return null;
        }

        @Override
        public int getHeaderCount() {
            return headers.size();
        }

        @Override
        public String getHeaderName(int index) {
            return headers.get(index).getKey();
        }

        @Override
        public String getHeaderValue(int index) {
            return headers.get(index).getValue();
        }

        private @Nullable String first(String name) {
            return response.headers().firstValue(name).orElse(null);
        }
    }
}
