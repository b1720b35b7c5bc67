package io.highwater.runner.load;

import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// A process's counters since its start, read from its metrics endpoint.
///
/// @param roundTrips a service's round trips to PostgreSQL
/// @param transactions a service's database transactions
/// @param catalogChecks the relay's catalog queries; each is a round trip and a read-only transaction
/// @param requests the requests that a broker has served, by API
record Counters(long roundTrips, long transactions, long catalogChecks, Map<String, Long> requests) {
    static final Counters NONE = new Counters(0, 0, 0, Map.of());

    private static final Pattern SAMPLE = Pattern.compile("(?m)^(highwater_\\w+_total)(?:\\{(.*)})? (\\S+)$");
    private static final Pattern API = Pattern.compile("\\bapi=\"(\\w+)\"");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Reads the counters. Returns empty if the process does not respond, and [#NONE] if it has no such metrics.
    static Optional<Counters> of(String process, Ports ports, HttpClient http) {
        var instance = Instance.named(process);
        if (instance.hasDatabase() || instance.service().equals(Ports.RELAY)) {
            return read(http, ports.of(process), "/actuator/prometheus");
        }
        return ports.brokers().contains(process)
                ? read(http, ports.of(Ports.http(process)), "/metrics")
                : Optional.of(NONE);
    }

    private static Optional<Counters> read(HttpClient http, int port, String path) {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                .timeout(TIMEOUT);
        try {
            var page = http.send(request.build(), BodyHandlers.ofString());
            return page.statusCode() == 200 ? Optional.of(parse(page.body())) : Optional.empty();
        } catch (IOException _) { // The report lists the processes without metrics.
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /// @param page metrics in the Prometheus text format
    static Counters parse(String page) {
        var roundTrips = 0L;
        var transactions = 0L;
        var catalogChecks = 0L;
        var requests = new TreeMap<String, Long>();
        for (var sample = SAMPLE.matcher(page); sample.find(); ) {
            switch (sample.group(1)) {
                case "highwater_jdbc_round_trips_total" -> roundTrips += number(sample.group(3));
                case "highwater_jdbc_transactions_total" -> transactions += number(sample.group(3));
                case "highwater_relay_catalog_checks_total" -> catalogChecks += number(sample.group(3));
                case "highwater_requests_total" -> {
                    var api = API.matcher(String.valueOf(sample.group(2)));
                    if (api.find()) {
                        requests.merge(api.group(1), number(sample.group(3)), Long::sum);
                    }
                }
                default -> {}
            }
        }
        return new Counters(roundTrips, transactions, catalogChecks, requests);
    }

    private static long number(String text) {
        return (long) Double.parseDouble(text);
    }

    /// Returns the increase since an earlier sample.
    Counters since(Counters before) {
        var added = new TreeMap<String, Long>();
        requests.forEach((api, now) -> added.put(api, growth(before.requests.getOrDefault(api, 0L), now)));
        return new Counters(
                growth(before.roundTrips, roundTrips),
                growth(before.transactions, transactions),
                growth(before.catalogChecks, catalogChecks),
                added);
    }

    /// Returns a counter's increase. A lower value means that a restart has reset the counter.
    static long growth(long then, long now) {
        return now < then ? now : now - then;
    }
}
