package io.highwater.console.service;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.settings.ServiceAddresses;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpExchangeAdapter;
import org.springframework.web.service.invoker.HttpExchangeAdapterDecorator;
import org.springframework.web.service.invoker.HttpRequestValues;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Creates HTTP interface clients for the services. A call forwards the token of its [Operator] argument. Every failure
/// is a [ProblemException] that names the service.
@Configuration(proxyBeanMethods = false)
public class ServiceClients {

    /// The request attribute that marks a POST as one that changes nothing.
    public static final String DRY_RUN = "dryRun";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final String RELAY = ServiceCatalog.RELAY;
    private static final int REMEMBERED_RELAYS = 16;

    private final ServiceAddresses addresses;
    private final Instances instances;

    ServiceClients(ServiceAddresses addresses, Instances instances) {
        this.addresses = addresses;
        this.instances = instances;
    }

    @Bean
    RelayClient outboxRelay() {
        var byAddress = new ConcurrentLruCache<String, RelayClient>(
                REMEMBERED_RELAYS,
                address -> client(RelayClient.class, RELAY, RestClient.builder().baseUrl(address), READ_TIMEOUT));
        return new CompositeRelayClient(
                client(RelayClient.class, RELAY, ""),
                () -> instances.of(RELAY).stream().map(byAddress::get).toList());
    }

    /// Creates an HTTP interface client for a service, which need not be in `services.yml`.
    ///
    /// @param path the base path of the interface's routes; empty for the root
    public <T> T client(Class<T> api, String service, String path) {
        return client(api, service, path, READ_TIMEOUT);
    }

    /// Like [#client(Class, String, String)], for calls that take longer than usual.
    public <T> T client(Class<T> api, String service, String path, Duration timeout) {
        String address = addresses.of(service) + path;
        return client(
                api,
                service,
                RestClient.builder().baseUrl(address).requestInterceptor(new Failover(instances, service)),
                timeout);
    }

    private <T> T client(Class<T> api, String service, RestClient.Builder target, Duration timeout) {
        var connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(CONNECT_TIMEOUT);
        connections.setReadTimeout(timeout);
        var rest = target.requestFactory(connections).build();
        return HttpServiceProxyFactory.builderFor(
                        new NamedFailures(service, !addresses.of(service).isEmpty(), RestClientAdapter.create(rest)))
                .customArgumentResolver(ServiceClients::addToken)
                .build()
                .createClient(api);
    }

    private static boolean addToken(
            @Nullable Object argument, MethodParameter parameter, HttpRequestValues.Builder request) {
        if (argument instanceof Operator operator && operator.isSignedIn()) {
            request.addHeader(HttpHeaders.AUTHORIZATION, "Bearer " + operator.token());
        }
        return parameter.getParameterType() == Operator.class;
    }

    private static final class NamedFailures extends HttpExchangeAdapterDecorator {
        private final String service;
        private final boolean hasAddress;

        NamedFailures(String service, boolean hasAddress, HttpExchangeAdapter calls) {
            super(calls);
            this.service = service;
            this.hasAddress = hasAddress;
        }

        @Override
        public <T> T exchangeForBody(HttpRequestValues request, ParameterizedTypeReference<T> type) {
            return named(
                    request,
                    () -> Optional.ofNullable(super.exchangeForBody(request, type))
                            .orElseThrow(() -> new RestClientException("the answer has no body")));
        }

        @Override
        public void exchange(HttpRequestValues request) {
            named(request, () -> super.exchangeForBodilessEntity(request));
        }

        /// Translates failures. An action's result is unknown unless the service rejected it or was never
        /// reached.
        private <T> T named(HttpRequestValues request, Supplier<T> call) {
            if (!hasAddress) {
                throw ProblemException.unavailable(
                        "%s is not in %s, or has no address.".formatted(service, ServiceCatalog.FILE));
            }
            boolean isAction = !HttpMethod.GET.equals(request.getHttpMethod())
                    && !Boolean.TRUE.equals(request.getAttributes().get(DRY_RUN));
            try {
                return call.get();
            } catch (RestClientResponseException e) {
                String answer = "%s answers: %s".formatted(service, detail(e));
                throw isAction && e.getStatusCode().is5xxServerError()
                        ? ProblemException.unknownResult(answer.endsWith(".") ? answer : answer + ".")
                        : new ProblemException(e.getStatusCode(), answer);
            } catch (RestClientException e) {
                boolean isUnreached = e.contains(ConnectException.class) || e.contains(UnknownHostException.class);
                throw isAction && !isUnreached
                        ? ProblemException.unknownResult(service + " has not answered.")
                        : ProblemException.unavailable(service + " does not answer.");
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
}
