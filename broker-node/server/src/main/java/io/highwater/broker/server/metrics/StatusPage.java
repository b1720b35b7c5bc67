package io.highwater.broker.server.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jose4j.json.JsonUtil;

/// A node's HTTP endpoints: `/metrics` in Prometheus format, `/health`, and the probes `/ready` and `/live`. Each
/// request has its own thread, so that a slow client cannot delay a probe. A client that times out is disconnected.
public final class StatusPage implements AutoCloseable {
    private static final String OK = "200 OK";
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String JSON = "application/json";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The maximum of concurrent `/metrics` responses. With thousands of partitions, each needs megabytes.
    private static final int PAGES = 4;

    private final MetricRegistry registry;
    private final Supplier<Optional<String>> problem;
    private final Supplier<Optional<String>> unready;
    private final Semaphore pages = new Semaphore(PAGES);
    private final PageServer server;
    private volatile Supplier<List<String>> warnings = List::of;

    /// Binds the port and starts serving.
    ///
    /// @param problem supplies the reason why the node is unhealthy, if it is
    /// @param unready supplies the reason why the node is not ready, if any
    public StatusPage(
            InetSocketAddress address,
            MetricRegistry registry,
            Supplier<Optional<String>> problem,
            Supplier<Optional<String>> unready)
            throws IOException {
        this(address, registry, problem, unready, TIMEOUT);
    }

    /// @param timeout how long a client may take to send its request and read the response
    StatusPage(
            InetSocketAddress address,
            MetricRegistry registry,
            Supplier<Optional<String>> problem,
            Supplier<Optional<String>> unready,
            Duration timeout)
            throws IOException {
        if (address.isUnresolved()) {
            throw new UnknownHostException("the host name is unknown");
        }
        this.registry = registry;
        this.problem = problem;
        this.unready = unready;
        LongAdder cutOff = registry.counter(
                "highwater_status_connections_rejected_total", "Connections to this page that were closed by a limit.");
        this.server = new PageServer(address, this::answer, timeout, cutOff::increment);
    }

    /// Sets the warnings that `/health` reports without failing.
    public void warnOf(Supplier<List<String>> current) {
        warnings = current;
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
    }

    private void answer(String path, PageServer.Response response) throws IOException, InterruptedException {
        if (path.startsWith("/metrics")) {
            metrics(response);
        } else if (path.startsWith("/health")) {
            status(problem.get(), warnings.get(), response);
        } else if (path.startsWith("/ready")) {
            status(unready.get(), List.of(), response);
        } else if (path.startsWith("/live")) {
            status(Optional.empty(), List.of(), response);
        } else {
            response.send("404 Not Found", TEXT, "try /metrics, /health, /ready or /live\n");
        }
    }

    private void metrics(PageServer.Response response) throws IOException, InterruptedException {
        pages.acquire();
        try {
            response.send(OK, TEXT, registry.prometheus());
        } finally {
            pages.release();
        }
    }

    private static void status(Optional<String> trouble, List<String> warnings, PageServer.Response response)
            throws IOException {
        var status = new LinkedHashMap<String, String>();
        status.put("status", trouble.isPresent() ? "DOWN" : "UP");
        trouble.ifPresent(reason -> status.put("reason", reason));
        if (!warnings.isEmpty()) {
            status.put("warning", String.join("; ", warnings));
        }
        response.send(trouble.isPresent() ? "503 Service Unavailable" : OK, JSON, JsonUtil.toJson(status) + "\n");
    }
}
