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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;

/// Mixes three clinics that use the same keys, message ids and schedule names, while notes fail, connections end and a
/// process is killed. Each effect is a note, whose address shows the clinic that it came from.
@Tag("full")
class MixedTenantsIT {
    private static final long SEED = 20270108;

    @ParameterizedTest
    @EnumSource
    void eachEffectHappensOnceAndUnderItsOwnTenant(Layout layout, @TempDir Path folder) throws Exception {
        var random = new Random(SEED + layout.name().hashCode());
        var poisoned = "visit-" + random.nextInt(Instance.VISITS);
        var expected = Instance.CLINICS.stream()
                .flatMap(clinic -> IntStream.range(0, Instance.VISITS)
                        .mapToObj(n -> World.expected(clinic, "visit-" + n, World.ALL_NOTES)))
                .flatMap(List::stream)
                .toList();
        try (var world = new World(layout, "mixed_" + layout.name().toLowerCase(Locale.ROOT), 17)) {
            world.fail("south", poisoned, "reminded");
            var process = startProcess(world, random.nextLong(), folder);
            try {
                world.startRelays(Instance.CLINICS);
                var killedAt = 80 + random.nextInt(60);
                await().atMost(World.TIMEOUT).until(() -> world.notes().size() >= killedAt);
            } finally {
                process.destroyForcibly().waitFor();
            }

            try (var application = Instance.start(world.arguments(), "highwater.listener.attempts=3")) {
                world.endConnections();
                Instance.bookAll(application, random.nextLong());
                var endedAt = 160 + random.nextInt(80);
                await().atMost(World.TIMEOUT).until(() -> world.notes().size() >= endedAt);
                world.endConnections();

                await().atMost(World.TIMEOUT)
                        .until(() -> !world.dumpOf("visit_reminders-dlt").isEmpty());
                world.sqlOf("south").sql("DELETE FROM fault").update();
                world.redrive("visit_reminders-dlt");
                awaitNotes(world, expected);

                var models = application.getBean(ReadModels.class);
                Instance.CLINICS.forEach(clinic -> world.sqlOf(clinic)
                        .sql("UPDATE note SET address = 'outdated' WHERE what = 'listed'")
                        .update());
                models.replay("agenda", new ReplayRequest("a test", "the addresses are outdated"));
                awaitNotes(world, expected);
                await().atMost(World.TIMEOUT)
                        .until(() -> models.status("agenda").state() == ReadModelStatus.State.CAUGHT_UP);
                assertOwnSagasAndMessages(world, application);
            }
        }
    }

    private static void awaitNotes(World world, List<String> expected) {
        await().atMost(World.TIMEOUT)
                .untilAsserted(() -> assertThat(world.notes()).containsExactlyInAnyOrderElementsOf(expected));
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

    private static Process startProcess(World world, long seed, Path folder) throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Instance.class.getName()));
        command.addAll(world.arguments());
        command.add(String.valueOf(seed));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("killed.log").toFile())
                .start();
    }
}
