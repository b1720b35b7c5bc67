package io.highwater.examples.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ReplayRequest;
import io.highwater.outbox.tenant.Tenants;
import io.highwater.saga.Sagas;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/// Mixes three clinics that use the same keys, message ids and schedule names, while notes fail, connections end and
/// one of two instances is killed. Each effect is a note, whose address shows the clinic that it came from.
@Tag("full")
class MixedTenantsIT {
    private static final long SEED = 20270108;

    private static final List<String> EXPECTED = Instance.CLINICS.stream()
            .flatMap(clinic -> IntStream.range(0, Instance.VISITS)
                    .mapToObj(n -> World.expected(clinic, "visit-" + n, World.ALL_NOTES)))
            .flatMap(List::stream)
            .toList();

    /// The layouts share one process and run side by side, because most of the time is spent starting and waiting.
    @Test
    void inEachLayoutEachEffectHappensOnceAndUnderItsOwnTenant(@TempDir Path folder) throws Exception {
        var random = new Random(SEED);
        try (var shared = new World(Layout.SHARED, "mixed_shared", 17);
                var schemas = new World(Layout.SCHEMAS, "mixed_schemas", 17);
                var databases = new World(Layout.DATABASES, "mixed_databases", 17);
                var threads = Executors.newCachedThreadPool()) {
            var worlds = List.of(shared, schemas, databases);
            worlds.forEach(world -> world.fail("south", "visit-" + random.nextInt(Instance.VISITS), "reminded"));
            var process = startProcess(worlds, random.nextLong(), folder);
            var survivors = new LinkedHashMap<World, ConfigurableApplicationContext>();
            try {
                worlds.forEach(world -> survivors.put(world, Instance.start(world.arguments(), Instance.FEW_ATTEMPTS)));
                worlds.forEach(world -> world.startRelays(Instance.CLINICS));
                var killedAt = 20 + random.nextInt(20);
                patiently()
                        .until(() ->
                                worlds.stream().allMatch(world -> world.notes().size() >= killedAt));
                process.destroyForcibly().waitFor();

                var runs = new ArrayList<Future<?>>();
                survivors.forEach((world, application) -> {
                    var ofWorld = new Random(random.nextLong());
                    runs.add(threads.submit(() -> {
                        goOn(world, application, ofWorld);
                        return null;
                    }));
                });
                for (var run : runs) {
                    run.get();
                }
            } finally {
                process.destroyForcibly();
                survivors.values().forEach(ConfigurableApplicationContext::close);
            }
        }
    }

    private static void goOn(World world, ConfigurableApplicationContext application, Random random)
            throws InterruptedException, ExecutionException {
        world.endConnections();
        Instance.bookAll(application, random.nextLong());
        var endedAt = 100 + random.nextInt(40);
        patiently().until(() -> world.notes().size() >= endedAt);
        world.endConnections();

        patiently().until(() -> !world.dumpOf("visit_reminders-dlt").isEmpty());
        world.sqlOf("south").sql("DELETE FROM fault").update();
        world.redrive("visit_reminders-dlt");
        awaitNotes(world);

        var models = application.getBean(ReadModels.class);
        Instance.CLINICS.forEach(clinic -> world.sqlOf(clinic)
                .sql("UPDATE note SET address = 'outdated' WHERE what = 'listed'")
                .update());
        models.replay("agenda", new ReplayRequest("a test", "the addresses are outdated"));
        awaitNotes(world);
        patiently().until(() -> models.status("agenda").state() == ReadModelStatus.State.CAUGHT_UP);
        assertOwnSagasAndMessages(world, application);
    }

    /// Looks rarely, because each look opens connections.
    private static ConditionFactory patiently() {
        return await().atMost(World.TIMEOUT).pollInterval(Duration.ofMillis(400));
    }

    private static void awaitNotes(World world) {
        patiently().untilAsserted(() -> assertThat(world.notes()).containsExactlyInAnyOrderElementsOf(EXPECTED));
    }

    private static void assertOwnSagasAndMessages(World world, ConfigurableApplicationContext application) {
        var clinics = application.getBean(Clinics.class);
        for (var clinic : Instance.CLINICS) {
            clinics.runAs(clinic, () -> {
                for (int n = 0; n < Instance.VISITS; n++) {
                    var seen = application
                            .getBean(Sagas.class)
                            .whenEnded("visit", "visit-" + n, Visit.class, World.TIMEOUT)
                            .thenApply(
                                    end -> clinics.current() + " " + end.data().address());
                    assertThat(seen.join()).isEqualTo(clinic + " " + Instance.addressOf(clinic, "visit-" + n));
                }
            });
            for (var topic : List.of("visits", "visit_reminders", "room_commands", "saga_replies")) {
                assertThat(world.broker
                                .published(topic)
                                .withHeader(Tenants.HEADER, clinic)
                                .records())
                        .hasSizeGreaterThanOrEqualTo(Instance.VISITS)
                        .allSatisfy(record -> assertThat(record.value()).contains("@" + clinic + "."));
            }
        }
    }

    private static Process startProcess(List<World> worlds, long seed, Path folder) throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Instance.class.getName()));
        command.add(String.valueOf(seed));
        worlds.forEach(world -> command.add(String.join(",", world.arguments())));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("killed.log").toFile())
                .start();
    }
}
