package io.highwater.runner.shop.reconcile;

import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LedgerPage;
import io.highwater.ledger.LedgerType;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// A client for the services' `/ledgers` endpoints. All are idempotent, so a request without a response is retried for
/// a few seconds before a [PlatformException] names the service.
final class LedgerClient {
    /// The request timeout, which is longer than the services' database timeout.
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final Retry retries = new Retry(Duration.ofSeconds(4));
    private final Addresses addresses;

    LedgerClient(Addresses addresses) {
        this.addresses = addresses;
    }

    /// Throws unless every service that processes orders responds and can reach its database.
    void requireServices() throws InterruptedException {
        var complaints = new ArrayList<String>();
        for (var service : List.of(
                ShopServices.ORDER,
                ShopServices.INVENTORY,
                ShopServices.PAYMENT,
                ShopServices.SAGA,
                ShopServices.NOTIFICATION,
                Ports.RELAY)) {
            try {
                // The relay's readiness is not required: a source may be paused for the restore.
                read(
                        service,
                        request(
                                service,
                                service.equals(Ports.RELAY) ? "/actuator/relay" : "/actuator/health/readiness"));
            } catch (PlatformException e) {
                complaints.add(String.valueOf(e.getMessage()));
            }
        }
        if (!complaints.isEmpty()) {
            throw new PlatformException(String.join("; ", complaints));
        }
    }

    /// @param after the last key of the previous page; empty for the first page
    <E extends Entry> LedgerPage<E> page(LedgerType<E, ?> ledger, String after) throws InterruptedException {
        return entries(
                ledger,
                request(
                        ledger,
                        "?limit=%s&after=%s"
                                .formatted(LedgerPage.MAX_ITEMS, URLEncoder.encode(after, StandardCharsets.UTF_8))));
    }

    <E extends Entry> List<E> lookUp(LedgerType<E, ?> ledger, List<String> keys) throws InterruptedException {
        return entries(ledger, post(ledger, "/lookup", Map.of("keys", keys))).items();
    }

    /// Sends a repair, and returns the reason if the service rejects it.
    Optional<String> repair(RepairPlan.Step step, String reason) throws InterruptedException {
        var ledger = LedgerType.named(step.ledger()).orElseThrow();
        var body = Map.of(
                "repair", step.repair(),
                "expectedSetAt", step.expectedSetAt(),
                "operator", System.getProperty("user.name"),
                "reason", reason);
        var response = send(ledger.service(), post(ledger, "/repairs", body));
        return response.statusCode() == 200 ? Optional.empty() : Optional.of(problemOf(response));
    }

    private <E extends Entry> LedgerPage<E> entries(LedgerType<E, ?> ledger, HttpRequest.Builder request)
            throws InterruptedException {
        var type = LedgerJson.MAPPER.getTypeFactory().constructParametricType(LedgerPage.class, ledger.entry());
        try {
            return LedgerJson.MAPPER.readValue(read(ledger.service(), request), type);
        } catch (JacksonException e) {
            throw new PlatformException(
                    "the %s of %s cannot be read: %s"
                            .formatted(ledger.name(), ledger.service(), e.getOriginalMessage()),
                    e);
        }
    }

    private String read(String service, HttpRequest.Builder request) throws InterruptedException {
        var response = send(service, request);
        if (response.statusCode() != 200) {
            throw new PlatformException("%s answers %s with %s: %s"
                    .formatted(service, response.uri().getPath(), response.statusCode(), problemOf(response)));
        }
        return response.body();
    }

    private HttpResponse<String> send(String service, HttpRequest.Builder request) throws InterruptedException {
        return retries.ask(() -> {
            try {
                var response = http.send(request.build(), BodyHandlers.ofString());
                if (response.statusCode() > 500) {
                    throw new PlatformException("%s is down, or lacks its database: it answers with %s"
                            .formatted(service, response.statusCode()));
                }
                return response;
            } catch (IOException e) {
                throw new PlatformException("%s is down: no answer at %s".formatted(service, addresses.of(service)), e);
            }
        });
    }

    private static String problemOf(HttpResponse<String> response) {
        try {
            return LedgerJson.MAPPER
                    .readTree(response.body())
                    .required("detail")
                    .asString();
        } catch (JacksonException _) {
            return "see the log of the service";
        }
    }

    private HttpRequest.Builder post(LedgerType<?, ?> ledger, String path, Object body) {
        return request(ledger, path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(LedgerJson.MAPPER.writeValueAsString(body)));
    }

    private HttpRequest.Builder request(LedgerType<?, ?> ledger, String path) {
        return request(ledger.service(), "/ledgers/" + ledger.name() + path);
    }

    private HttpRequest.Builder request(String service, String path) {
        var request =
                HttpRequest.newBuilder(URI.create(addresses.of(service) + path)).timeout(TIMEOUT);
        addresses.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        return request;
    }
}
