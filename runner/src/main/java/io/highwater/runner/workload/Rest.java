package io.highwater.runner.workload;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Applications;
import io.highwater.runner.launch.ExternalApplication;
import io.highwater.runner.launch.HealthCheck;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Waits until a local platform has nothing left to do: every service is healthy, no saga is under way, the relay has
/// sent what it has read, and every consumer has caught up. A saga that waits by design does not count.
///
/// @param out is told every half minute what is waited for
public record Rest(RunDirectory directory, PrintStream out) {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /// A reading takes the processor from services that are recovering, so a long wait reads less often.
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

    private static final Duration SILENCE = Duration.ofSeconds(30);

    /// A message can pass unseen from one link to the next between two readings, but hardly three times in a row.
    private static final int READINGS = 3;

    /// Matches the gauges that are above zero while work is under way.
    private static final Pattern BUSY = Pattern.compile(
            "(?m)^(?:saga_active\\{.*state=\"(?:RUNNING|COMPENSATING)\".*}|highwater_relay_lag_seconds\\{.*}) (?!0\\.0$).*");

    /// @throws PlatformException if no platform runs, a service is missing, or the platform stays busy
    public void require() throws InterruptedException {
        if (directory.runner().isEmpty()) {
            throw new PlatformException(
                    "no platform runs in %s; './highwater up --detach' starts one".formatted(directory.root()));
        }
        ExternalApplication.requireJoined(directory, Set.of(Ports.CONSOLE));
        List<String> busy = await().complaints();
        if (!busy.isEmpty()) {
            throw new PlatformException("the platform is busy with other work: " + String.join(", ", busy));
        }
    }

    /// Waits for up to six minutes. The complaints name what is still waited for then.
    public Verdict await() throws InterruptedException {
        return await(_ -> {});
    }

    /// @param onLag gets each time at which a consumer was still behind
    public Verdict await(Consumer<Instant> onLag) throws InterruptedException {
        var giveUpAt = Instant.now().plus(TIMEOUT);
        var reportAt = Instant.now().plus(SILENCE);
        var pause = PAUSE;
        List<String> busy = List.of();
        try (var http = HttpClient.newHttpClient()) {
            for (int calm = 0;
                    calm < READINGS && (busy.isEmpty() || Instant.now().isBefore(giveUpAt)); ) {
                Thread.sleep(pause);
                if (directory.runner().isEmpty()) {
                    throw new PlatformException("the platform has stopped");
                }
                var now = Instant.now();
                List<String> lag = new ConsumerLag(directory.kafkaClient(directory.ports())).complaints();
                if (!lag.isEmpty()) {
                    onLag.accept(now);
                }
                busy = Stream.concat(busyServices(http).stream(), lag.stream()).toList();
                calm = busy.isEmpty() ? calm + 1 : 0;
                pause = busy.isEmpty() ? PAUSE : Collections.min(List.of(pause.plusMillis(200), LONGEST_PAUSE));
                if (!busy.isEmpty() && now.isAfter(reportAt)) {
                    out.println("waiting: " + String.join(", ", busy));
                    reportAt = now.plus(SILENCE);
                }
            }
        }
        return new Verdict("every service recovered, and every saga and consumer came to rest", busy);
    }

    private List<String> busyServices(HttpClient http) throws InterruptedException {
        var busy = new ArrayList<String>();
        for (String service : Instance.scalableServices()) {
            for (Instance instance : directory.layout().instancesOf(service)) {
                int port = directory.ports().of(instance.name());
                String sick = HealthCheck.http(port, Applications.HEALTH).complaint();
                (sick.isEmpty() ? gauges(http, port) : List.of(sick))
                        .forEach(complaint -> busy.add(instance.name() + " " + complaint));
            }
        }
        return busy;
    }

    private static List<String> gauges(HttpClient http, int port) throws InterruptedException {
        var page = HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator/prometheus".formatted(port)))
                .timeout(Duration.ofSeconds(10));
        try {
            var response = http.send(page.build(), BodyHandlers.ofString());
            // A service need not show metrics, but one that fails to may hide running sagas.
            if (response.statusCode() >= 500) {
                return List.of("answers %s for its metrics".formatted(response.statusCode()));
            }
            return BUSY.matcher(response.body())
                    .results()
                    .map(gauge -> "has " + gauge.group())
                    .toList();
        } catch (IOException _) {
            return List.of("does not answer for its metrics");
        }
    }
}
