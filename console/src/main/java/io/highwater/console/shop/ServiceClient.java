package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import java.time.Duration;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Calls one service in the name of an operator. Every failure is a [ProblemException] that names the service.
final class ServiceClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final RestClient rest;

    /// @param name also the last part of the setting with its URL
    ServiceClient(String name, Environment settings) {
        var connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(CONNECT_TIMEOUT);
        connections.setReadTimeout(READ_TIMEOUT);
        this.name = name;
        this.rest = RestClient.builder()
                .baseUrl(settings.getRequiredProperty("highwater.console." + name))
                .requestFactory(connections)
                .build();
    }

    <T> T get(Operator operator, Class<T> type, String path, Object... variables) {
        return send(operator, rest.get().uri(path, variables), type);
    }

    <T> T post(Operator operator, Class<T> type, Object body, String path, Object... variables) {
        return send(
                operator,
                rest.post()
                        .uri(path, variables)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body),
                type);
    }

    private <T> T send(Operator operator, RestClient.RequestHeadersSpec<?> request, Class<T> type) {
        if (operator.isSignedIn()) {
            request.headers(headers -> headers.setBearerAuth(operator.token()));
        }
        try {
            return request.retrieve().requiredBody(type);
        } catch (RestClientResponseException e) {
            throw new ProblemException(e.getStatusCode(), "%s answers: %s".formatted(name, detail(e)));
        } catch (RestClientException _) {
            throw ProblemException.unavailable(name + " does not answer.");
        }
    }

    private static String detail(RestClientResponseException refusal) {
        String status = refusal.getStatusCode().toString();
        try {
            return JsonMapper.shared()
                    .readTree(refusal.getResponseBodyAsByteArray())
                    .path("detail")
                    .asString(status);
        } catch (JacksonException _) {
            return status;
        }
    }
}
