package io.highwater.insights.query;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.streams.state.HostInfo;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/// Sends queries to the other instances. Thread-safe.
final class PeerClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Api api = client();

    interface Api {
        @PostExchange
        Optional<PartialResult> share(
                URI peer, @RequestBody PartialResultRequest question, @RequestHeader Optional<String> authorization);
    }

    /// Queries a peer; returns empty if it is down or does not currently have the partitions.
    ///
    /// @param authorization the caller's `Authorization` header, so that the peer checks the same token
    Optional<PartialResult> ask(HostInfo peer, PartialResultRequest question, Optional<String> authorization)
            throws InterruptedException {
        try {
            var address = new URI("http", null, peer.host(), peer.port(), PartialResultRequest.PATH, null, null);
            return api.share(address, question, authorization);
        } catch (RestClientException | URISyntaxException _) {
            // The client reports an interrupt as a failed call.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return Optional.empty();
        }
    }

    private static Api client() {
        var connections = new JdkClientHttpRequestFactory(
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIMEOUT)
                        .build(),
                new VirtualThreadTaskExecutor());
        connections.setReadTimeout(TIMEOUT);
        var rest = RestClient.builder().requestFactory(connections).build();
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(rest))
                .build()
                .createClient(Api.class);
    }
}
