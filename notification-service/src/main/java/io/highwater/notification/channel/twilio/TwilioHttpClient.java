package io.highwater.notification.channel.twilio;

import com.twilio.http.HttpClient;
import com.twilio.http.HttpMethod;
import com.twilio.http.Request;
import com.twilio.http.Response;
import io.highwater.notification.channel.http.SingleAttemptHttpClient;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.Header;

/// Sends the Twilio SDK's requests to the configured base URL, without retries.
final class TwilioHttpClient extends HttpClient {
    private final URI baseUrl;
    private final SingleAttemptHttpClient call;

    TwilioHttpClient(URI baseUrl, SingleAttemptHttpClient call) {
        this.baseUrl = baseUrl;
        this.call = call;
    }

    /// Sends the request once. By default the SDK would retry three times after a server error.
    @Override
    public Response reliableRequest(Request request) {
        return makeRequest(request);
    }

    @Override
    public Response makeRequest(Request request) {
        var uri = SingleAttemptHttpClient.at(
                baseUrl, URI.create(request.constructURL().toString()));
        var http = HttpRequest.newBuilder(uri)
                .header("Accept", "application/json")
                .header("Authorization", request.getAuthString());
        if (request.getMethod() == HttpMethod.POST) {
            http.header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString(form(request.getPostParams())));
        }
        var response = call.send(http);
        return new Response(new ByteArrayInputStream(response.body()), response.statusCode(), new Header[0]);
    }

    private static String form(Map<String, List<String>> fields) {
        return fields.entrySet().stream()
                .flatMap(field -> field.getValue().stream().map(value -> encode(field.getKey()) + "=" + encode(value)))
                .collect(Collectors.joining("&"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
