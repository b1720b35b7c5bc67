package io.highwater.insights.projection;

import io.highwater.kafka.internal.Backlog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.state.HostInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [GenerationLog]'s active generations on this instance, and writes their state changes back to it.
///
/// Not thread-safe.
final class GenerationCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GenerationCoordinator.class);

    private final ClusterAdmin cluster;
    private final GenerationLog log;
    private final Path folder;
    private final InsightsSettings settings;
    private final HostInfo self;
    private final Map<Integer, Projection> projections = new HashMap<>();

    /// The end offsets of the previous step. Under load, a generation would never reach the current ones.
    private Map<TopicPartition, Long> ends = Map.of();

    private String sourceId = "";
    private int deletedBefore;

    GenerationCoordinator(ClusterAdmin cluster, Path folder, InsightsSettings settings, HostInfo self) {
        this.cluster = cluster;
        this.log = cluster.generations();
        this.folder = folder;
        this.settings = settings;
        this.self = self;
    }

    ProjectionSnapshot step() throws ExecutionException, InterruptedException {
        SourceTopic source = look();
        if (log.newest().filter(source::fits).isEmpty() && loss(source).isEmpty()) {
            begin(source, false);
        }
        if (!source.id().equals(sourceId)) {
            // A running client would keep its old offsets, and skip that many records of the recreated topic.
            projections.values().forEach(Projection::close);
            projections.clear();
            ends = Map.of();
            sourceId = source.id();
        }
        Map<TopicPartition, Long> present =
                cluster.backlog().ends(source.starts().keySet());
        ends = ends.keySet().equals(present.keySet()) ? ends : present;
        var progress = new HashMap<Integer, Progress>();
        for (Generation generation : wanted()) {
            progress.put(generation.number(), run(generation, source));
        }
        ends = present;
        return new ProjectionSnapshot(
                log.serving().flatMap(serving -> running(serving, progress)),
                log.building().flatMap(building -> running(building, progress)),
                log.serving()
                        .map(serving -> source.trouble(serving, log.building()))
                        .orElse(""));
    }

    /// Stops and deletes obsolete generations. Call it only after queries have switched to the result of [#step].
    void tidy() throws ExecutionException, InterruptedException, IOException {
        for (var running : Map.copyOf(projections).entrySet()) {
            if (wanted().stream().noneMatch(generation -> generation.number() == running.getKey())) {
                running.getValue().close();
                projections.remove(running.getKey());
            }
        }
        int serving = log.serving().map(Generation::number).orElse(0);
        if (deletedBefore < serving && cluster.deleteBefore(serving)) {
            StateDirectory.deleteBefore(folder, serving);
            deletedBefore = serving;
        }
    }

    /// Starts a rebuild unless a usable one is in progress, and returns the number of its generation.
    int rebuild(boolean force) throws ExecutionException, InterruptedException {
        SourceTopic source = look();
        if (log.building().filter(building -> mayTakeOver(building, source)).isEmpty()) {
            Optional<String> loss = loss(source);
            if (loss.isPresent() && !force) {
                throw new RebuildRefusedException(loss.get() + ". Force the rebuild to accept that");
            }
            begin(source, force);
        }
        return log.newest().orElseThrow().number();
    }

    /// Reads the generation log, records the ids of new topics in it, and describes the source topic.
    private SourceTopic look() throws ExecutionException, InterruptedException {
        log.readToEnd();
        SourceTopic source = cluster.source();
        for (Generation generation : wanted()) {
            Generation informed = generation.having(source.topicIds());
            if (!informed.equals(generation)) {
                log.write(informed);
            }
        }
        return source;
    }

    private Optional<String> loss(SourceTopic source) {
        return log.serving().flatMap(source::lossAgainst);
    }

    private boolean mayTakeOver(Generation building, SourceTopic source) {
        return log.serving()
                .map(serving -> source.mayReplace(serving, building))
                .orElse(true);
    }

    private void begin(SourceTopic source, boolean forced) throws ExecutionException, InterruptedException {
        int partitions = source.partitions();
        int number = log.newest().map(Generation::number).orElse(0) + 1;
        boolean resized = log.newest()
                .filter(last -> last.resized() || last.partitions() != partitions)
                .isPresent();
        log.write(new Generation(number, partitions, resized, false, 0, forced, Map.of()).having(source.topicIds()));
        LOG.atInfo()
                .addKeyValue("generation", number)
                .addKeyValue("partitions", partitions)
                .log("generation {} reads the log from its beginning", number);
    }

    private List<Generation> wanted() {
        return Stream.concat(log.serving().stream(), log.building().stream()).toList();
    }

    private Progress run(Generation generation, SourceTopic source) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> starts = source.starts();
        int number = generation.number();
        Map<TopicPartition, Long> positions = cluster.backlog().positions(Generation.applicationId(number));
        // Detects deleted offsets before Kafka Streams starts, because it would skip the gap silently.
        long missed = Backlog.distance(positions, starts);
        if (missed > generation.missedOffsets()) {
            log.write(generation.with(false, missed));
        }
        Projection projection =
                projections.computeIfAbsent(number, _ -> new Projection(number, settings, folder, self));
        if (generation.partitions() == starts.size()) {
            projection.restartIfFailed();
        } else {
            projection.explainFailure("its state does not fit the topic's partitions");
        }
        Progress progress =
                projection.progress(cluster.backlog().between(positions, ends), Backlog.distance(starts, ends));
        if (!generation.caughtUp()
                && progress.state() == KafkaStreams.State.RUNNING
                && progress.offsetsBehind() == 0
                && mayTakeOver(generation.merge(generation.with(false, missed)), source)) {
            log.write(generation.with(true, missed));
        }
        return progress;
    }

    /// Returns the generation's local state, or empty if another instance started it during this step.
    private Optional<ProjectionSnapshot.Running> running(Generation generation, Map<Integer, Progress> progress) {
        Projection projection = projections.get(generation.number());
        Progress own = progress.get(generation.number());
        return projection == null || own == null
                ? Optional.empty()
                : Optional.of(new ProjectionSnapshot.Running(generation, projection.streams(), self, own));
    }

    @Override
    public void close() {
        projections.values().forEach(Projection::close);
        cluster.close();
    }
}
