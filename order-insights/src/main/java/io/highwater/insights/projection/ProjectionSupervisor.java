package io.highwater.insights.projection;

import io.highwater.rest.OwnHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.state.HostInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Drives the [GenerationCoordinator] on its own thread, retrying and reporting while the cluster is down. Thread-safe.
@Component
public final class ProjectionSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProjectionSupervisor.class);
    private static final long TIMEOUT_MS = 8_000;

    /// The number of timeouts at startup that are not reported, because a busy machine causes some on its own.
    private static final int TIMEOUTS_OF_A_START = 2;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("supervisor").factory());
    private final InsightsSettings settings;
    private volatile ProjectionSnapshot view = ProjectionSnapshot.STARTING;
    private volatile @Nullable StateDirectory folder;
    private volatile @Nullable GenerationCoordinator generations;
    private int timeouts;

    ProjectionSupervisor(InsightsSettings settings) {
        this.settings = settings;
    }

    /// Allows the advertised host name, under which other instances query this one.
    @Bean
    static OwnHost advertisedHost(InsightsSettings settings) {
        return new OwnHost(settings.insights().advertisedHost());
    }

    public ProjectionSnapshot view() {
        return view;
    }

    /// Starts a rebuild unless a usable one is in progress, and returns the number of its generation.
    ///
    /// @throws RebuildRefusedException if counted events are missing from the source topic, unless `force` is set
    /// @throws UnavailableException if the cluster does not respond
    public int rebuild(boolean force) throws InterruptedException {
        GenerationCoordinator connected = generations;
        if (connected == null) {
            throw new UnavailableException(view.summary());
        }
        Future<Integer> begun = thread.submit(() -> connected.rebuild(force));
        try {
            return begun.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            begun.cancel(false);
            throw switch (e.getCause()) {
                case RebuildRefusedException refusal -> refusal;
                case UnavailableException unavailable -> unavailable;
                case null, default -> new UnavailableException(settings.explain(e));
            };
        }
    }

    /// Starts supervising once the web server is up, because its port must be advertised to the other instances.
    @EventListener
    @SuppressWarnings("FutureReturnValueIgnored") // a step reports its own failures
    void start(WebServerInitializedEvent server) throws UnknownHostException {
        if (server.getApplicationContext().getServerNamespace() != null) {
            return;
        }
        String host = settings.insights().advertisedHost();
        var self = new HostInfo(
                host.matches("0\\.0\\.0\\.0|::") ? InetAddress.getLocalHost().getHostAddress() : host,
                server.getWebServer().getPort());
        StateDirectory opened = StateDirectory.open(
                Path.of(settings.insights().stateDirectory()).toAbsolutePath());
        folder = opened;
        thread.scheduleWithFixedDelay(
                () -> step(opened, self), 0, settings.insights().step().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void step(StateDirectory folder, HostInfo self) {
        String before = view.summary();
        try {
            GenerationCoordinator connected = generations == null ? connect(folder, self) : generations;
            generations = connected;
            view = connected.step();
            connected.tidy();
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
        } catch (UnavailableException e) {
            view = view.with(String.valueOf(e.getMessage()));
        } catch (IOException | StreamsException e) {
            view = view.with("Kafka Streams cannot start with the state in %s: %s"
                    .formatted(settings.insights().stateDirectory(), e));
        } catch (ExecutionException | RuntimeException e) {
            boolean isSlowStart = view.equals(ProjectionSnapshot.STARTING)
                    && e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException
                    && ++timeouts <= TIMEOUTS_OF_A_START;
            view = isSlowStart ? view : view.with(settings.explain(e));
        }
        if (!view.summary().equals(before)) {
            (view.trouble().isEmpty() ? LOG.atInfo() : LOG.atWarn()).log(view.summary());
        }
    }

    private GenerationCoordinator connect(StateDirectory folder, HostInfo self)
            throws ExecutionException, InterruptedException, IOException {
        ClusterAdmin cluster = ClusterAdmin.connect(settings);
        try {
            return new GenerationCoordinator(cluster, folder.on(cluster.identity()), settings, self);
        } catch (ExecutionException | IOException e) {
            cluster.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        thread.shutdownNow();
        thread.close();
        if (generations != null) {
            generations.close();
        }
        if (folder != null) {
            folder.close();
        }
    }
}
