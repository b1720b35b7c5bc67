package io.highwater.saga.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.saga.internal.data.GeneratedClasses.Sample;
import io.highwater.saga.internal.store.ExactData;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// Sends generated classes through the JSON of the outbox, the listeners and the sagas. `-Dsim.seed` chooses others.
@Tag("full")
class PayloadPropertiesTest {
    private static final long SEED = Long.getLong("sim.seed", 1);

    private static List<Sample> samples = List.of();

    @BeforeAll
    static void generate(@TempDir Path directory) throws Exception {
        samples = GeneratedClasses.generate(new Random(SEED), 400, directory);
    }

    @Test
    void aMessageArrivesEqualOrIsRefusedByName() {
        var writer = new PayloadWriter(JsonMapper.shared());
        var reader = new PayloadReader(JsonMapper.shared());

        assertEachArrivesOrIsRefused(value -> {
            var json = writer.write(value, "Sample.v1");
            reader.requireReadable(value.getClass(), "a listener");
            return reader.read(json.getBytes(UTF_8), "Sample.v1", value.getClass());
        });
    }

    @Test
    void aSagasDataIsLoadedEqualOrIsRefusedByName() {
        var json = new SagaJson(JsonMapper.shared());

        assertEachArrivesOrIsRefused(value -> {
            var codec = new DataCodec<>(json, value.getClass());
            var stored = codec.write(value).stored();
            var fromDatabase = new String(stored.json().getBytes(UTF_8), UTF_8);
            return codec.read(new ExactData(fromDatabase, stored.types(), false));
        });
    }

    private static void assertEachArrivesOrIsRefused(UnaryOperator<Object> trip) {
        var refused = 0;
        for (var sample : samples) {
            var description = "seed %s: %s".formatted(SEED, sample.source());
            try {
                assertThat(trip.apply(sample.value())).as(description).isEqualTo(sample.value());
            } catch (IllegalArgumentException refusal) {
                assertThat(sample.isSound()).as("%s, %s", description, refusal).isFalse();
                assertThat(refusal)
                        .as(description)
                        .hasMessageContaining(sample.value().getClass().getName());
                refused++;
            }
        }
        assertThat(refused).isBetween(samples.size() / 10, samples.size() / 2);
    }
}
