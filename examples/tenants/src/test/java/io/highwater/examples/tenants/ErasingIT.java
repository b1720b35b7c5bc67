package io.highwater.examples.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.erasure.ErasureRefusedException;
import io.highwater.outbox.erasure.ErasureReport;
import io.highwater.saga.Sagas;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Erases a visit of one clinic, whose key another clinic in the same tables has too.
@Tag("full")
class ErasingIT {
    private static final String VISIT = "visit-of-ann";
    private static final String ADDRESS = Instance.addressOf("north", VISIT);

    @Test
    void theAddressIsInNoTableAndNoDeadLetterAndARepeatedMessageHasNoEffect() {
        try (var world = new World(Layout.SHARED, "erased", Integer.MAX_VALUE, 1);
                var application =
                        Instance.start(world.arguments(), "highwater.listener.attempts=1", "retry-after=1h")) {
            var clinics = application.getBean(Clinics.class);
            Supplier<ErasureReport> erase = () -> {
                var report = new AtomicReference<ErasureReport>();
                clinics.runAs(
                        "north",
                        () -> report.set(application.getBean(Visits.class).erase(VISIT)));
                return report.get();
            };
            for (var clinic : List.of("north", "south")) {
                world.fail(clinic, VISIT, "listed");
                Instance.book(application, clinic, VISIT, Duration.ofDays(1));
            }
            clinics.runAs(
                    "north", () -> application.getBean(Sagas.class).start("visit", VISIT, new Visit(VISIT, ADDRESS)));
            assertThatThrownBy(erase::get)
                    .isInstanceOf(ErasureRefusedException.class)
                    .hasMessageContaining("of the type visit is");

            Instance.book(application, "north", "unsent", Duration.ofDays(1));
            clinics.runAs(
                    "north",
                    () -> assertThat(application.getBean(Erasure.class).erase("unsent"))
                            .returns(false, ErasureReport::isComplete)
                            .satisfies(report -> assertThat(report.erased()).containsEntry("outbox rows", 0)));

            world.startRelays(Instance.CLINICS);
            await().atMost(World.TIMEOUT)
                    .until(() -> world.dumpOf("visits-dlt").size() == 2
                            && world.notes().stream()
                                            .filter(note -> note.endsWith("invoiced"))
                                            .count()
                                    == 3);
            world.sqlOf("north").sql("DELETE FROM fault").update();
            var everywhere = List.of(
                    "note", "outbox_event", "outbox_scheduled_message", "saga_instance", "saga_step", "visits-dlt");
            assertThat(placesWith(world, ADDRESS)).containsExactlyInAnyOrderElementsOf(everywhere);

            var report = erase.get();

            assertThat(placesWith(world, ADDRESS)).isEmpty();
            assertThat(placesWith(world, Instance.addressOf("south", VISIT)))
                    .containsExactlyInAnyOrderElementsOf(everywhere);
            assertThat(report.isComplete()).isTrue();
            assertThat(report.erased())
                    .containsAllEntriesOf(Map.of(
                            "sagas",
                            1,
                            "stored replies",
                            1,
                            "scheduled messages",
                            1,
                            "outbox rows",
                            3,
                            "dead letters",
                            1));
            assertThat(report.remaining())
                    .filteredOn(remainder -> remainder.place().equals("the topic room_commands"))
                    .singleElement()
                    .satisfies(topic ->
                            assertThat(topic.until()).isAfter(Instant.now().plus(Duration.ofDays(6))));

            repeat(world, "room_commands", Map.of());
            repeat(world, "room_commands", Map.of("ce_id", "one that the inbox has forgotten"));
            repeat(world, "saga_replies", Map.of());
            repeat(world, "visits", Map.of());
            // With one partition, the repetitions are ahead of this visit's messages. The read model's is its first.
            Instance.book(application, "north", "last", Duration.ofDays(1));
            await().atMost(World.TIMEOUT)
                    .until(() -> world.notes().containsAll(World.expected("north", "last", List.of("invoiced"))));
            await().atMost(World.TIMEOUT)
                    .untilAsserted(() -> assertThat(world.notes())
                            .filteredOn(note -> note.contains(ADDRESS))
                            .isEqualTo(World.expected("north", VISIT, List.of("listed"))));
            assertThat(placesWith(world, ADDRESS)).containsExactly("note");
        }
    }

    private static void repeat(World world, String topic, Map<String, String> changedHeaders) {
        var sent = world.broker
                .published(topic)
                .matching(
                        "with the address",
                        record -> String.valueOf(record.value()).contains(ADDRESS))
                .records()
                .getFirst();
        var headers = new HashMap<>(sent.headers());
        headers.putAll(changedHeaders);
        world.broker.send(topic, sent.key(), sent.value(), headers);
    }

    private static List<String> placesWith(World world, String text) {
        var sql = world.sqlOf("north");
        var tables = sql.sql("""
            SELECT relname FROM pg_class
            WHERE relkind IN ('r', 'p') AND NOT relispartition AND relnamespace = 'public'::regnamespace\
            """).query(String.class).list().stream()
                .filter(table -> sql.sql("SELECT t::text FROM %s t".formatted(table))
                        .query(String.class)
                        .list()
                        .toString()
                        .contains(text));
        var topics = Stream.of("visits-dlt", "room_commands-dlt", "saga_replies-dlt", "visit_reminders-dlt")
                .filter(topic -> world.dumpOf(topic).toString().contains(text));
        return Stream.concat(tables, topics).toList();
    }
}
