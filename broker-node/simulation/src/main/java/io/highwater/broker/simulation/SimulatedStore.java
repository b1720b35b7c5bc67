package io.highwater.broker.simulation;

import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// An in-memory object store that is temporarily slow, down or losing responses. A failed call may still take effect
/// seconds later. [StoreWatch] checks each change.
final class SimulatedStore implements ObjectStore {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final NavigableMap<String, Stored> objects = new TreeMap<>();
    private final StoreWatch watch;
    private Condition condition = Condition.SOUND;
    private long downUntilMs;

    private enum Condition {
        SOUND,
        SLOW,
        DOWN,
        LOSSY
    }

    SimulatedStore(Simulation simulation, RandomGenerator random) {
        this.simulation = simulation;
        this.random = random;
        this.watch = new StoreWatch(simulation, objects.navigableKeySet());
    }

    StoreWatch watch() {
        return watch;
    }

    /// Injects random store faults until the simulation ends, on a fiber.
    void misbehave() {
        while (!simulation.isEnding()) {
            condition = random.nextBoolean()
                    ? Condition.SOUND
                    : Condition.values()[random.nextInt(1, Condition.values().length)];
            simulation.note("the store is %s", condition);
            simulation.fibers().sleepMs(random.nextInt(100, 1_500));
        }
        condition = Condition.SOUND;
    }

    void failFor(long ms) {
        simulation.note("the store is down for %s ms", ms);
        downUntilMs = simulation.time().nowMs() + ms;
    }

    long remainingOutageMs() {
        return Math.max(0, downUntilMs - simulation.time().nowMs());
    }

    /// Returns a live view of the objects that bypasses all faults, for checkers and operators.
    Map<String, Stored> objects() {
        return objects;
    }

    private <T> T call(Supplier<T> effect) {
        travel();
        if (condition == Condition.DOWN || remainingOutageMs() > 0) {
            throw new StoreException("the store is down");
        }
        if (condition == Condition.LOSSY && random.nextInt(3) == 0) {
            simulation.time().afterMs(random.nextBoolean() ? 0 : random.nextInt(2_000), () -> {
                var _ = effect.get();
            });
            throw new StoreException("the store has not answered");
        }
        T answer = effect.get();
        travel();
        return answer;
    }

    private void travel() {
        simulation.fibers().sleepMs(random.nextInt(condition == Condition.SLOW && random.nextInt(3) == 0 ? 2_500 : 4));
    }

    @Override
    public Optional<Stored> get(String key) {
        if (key.endsWith(RemoteLogAuxState.SUFFIX)) {
            simulation.reached(Situation.HISTORY_SKIPPED);
        }
        return call(() -> Optional.ofNullable(objects.get(key)));
    }

    @Override
    public boolean read(String key, long position, int length, Sink sink) {
        Optional<Stored> found = get(key);
        found.ifPresent(
                object -> sink.write(Arrays.copyOfRange(object.content(), (int) position, (int) position + length), 0));
        if (length > RecordBatch.HEADER_SIZE) {
            simulation.reached(Situation.HISTORY_DOWNLOADED);
        }
        return found.isPresent();
    }

    @Override
    public void put(String key, Content content) {
        try (InputStream in = content.bytes().get()) {
            byte[] bytes = in.readAllBytes();
            var _ = call(() -> store(key, bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<String> replace(String key, String version, byte[] content) {
        return call(() -> {
            Stored present = objects.get(key);
            // Like MinIO, accept any version for a missing object.
            boolean matches = present == null || present.version().equals(version);
            return matches ? Optional.of(store(key, content)) : Optional.empty();
        });
    }

    private String store(String key, byte[] content) {
        String version = UUID.nameUUIDFromBytes(content).toString();
        objects.put(key, new Stored(content, version));
        watch.written(key, content);
        return version;
    }

    @Override
    public List<String> list(String folder, int limit, Predicate<String> wanted) {
        return call(() -> objects.tailMap(folder).keySet().stream()
                .takeWhile(key -> key.startsWith(folder))
                .filter(wanted)
                .limit(limit)
                .toList());
    }

    @Override
    public void delete(String key) {
        var _ = call(() -> {
            objects.remove(key);
            watch.deleted(key);
            return key;
        });
    }

    @Override
    public String toString() {
        return "the store";
    }
}
