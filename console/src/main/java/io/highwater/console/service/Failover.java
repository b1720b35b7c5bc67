package io.highwater.console.service;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.util.List;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.web.util.UriComponentsBuilder;

/// Sends a request to the first instance of a service that responds. A request other than GET fails over only if no
/// connection was established, because it may otherwise have been executed.
record Failover(Instances instances, String service) implements ClientHttpRequestInterceptor {
    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        List<String> addresses = instances.of(service);
        if (addresses.size() == 1 && request.getURI().toString().startsWith(addresses.getFirst())) {
            return execution.execute(request, body);
        }
        for (String address : addresses.subList(0, addresses.size() - 1)) {
            try {
                return execution.execute(sentTo(address, request), body);
            } catch (IOException e) {
                if (!(e instanceof ConnectException
                        || e instanceof NoRouteToHostException
                        || request.getMethod().equals(HttpMethod.GET))) {
                    throw e;
                }
            }
        }
        return execution.execute(sentTo(addresses.getLast(), request), body);
    }

    private static HttpRequest sentTo(String address, HttpRequest request) {
        URI instance = URI.create(address);
        return new HttpRequestWrapper(request) {
            @Override
            public URI getURI() {
                return UriComponentsBuilder.fromUri(request.getURI())
                        .host(instance.getHost())
                        .port(instance.getPort())
                        .build(true)
                        .toUri();
            }
        };
    }
}
