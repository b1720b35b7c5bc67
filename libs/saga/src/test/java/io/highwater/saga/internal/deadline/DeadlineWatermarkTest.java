package io.highwater.saga.internal.deadline;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.SagaSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;

class DeadlineWatermarkTest implements DeadlineWatermark.Group {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final SagaSettings DEFAULTS =
            new Binder(List.of()).bindOrCreate("highwater.saga", SagaSettings.class);

    private long second;
    private long end;
    private long committed;
    private boolean brokerIsDown;
    private Optional<Instant> listeningSince = Optional.of(START);
    private final DeadlineWatermark watermark = new DeadlineWatermark(
            this, DEFAULTS, () -> Duration.ofSeconds(second).toNanos());

    @Test
    void withoutLagOnlyTheGraceIsWaitedFor() {
        assertThat(at(9).time()).isBefore(START);
        assertThat(at(10)).isEqualTo(new DeadlineWatermark.Position(START.plusSeconds(10), ""));
    }

    @Test
    void messagesThatCameAfterADeadlineDoNotHoldItUp() {
        end = 5;
        assertThat(at(20).obstacle()).isEqualTo("the group trips, whose lag of 5 may hold replies");

        end = 900;
        committed = 5;
        assertThat(at(21).time()).isEqualTo(START.plusSeconds(20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lag of 5", "no answer", "partitions"})
    void nothingHoldsADeadlineUpForMoreThanTwoMinutes(String obstacle) {
        end = 5;
        brokerIsDown = obstacle.equals("no answer");
        listeningSince = listeningSince.filter(_ -> !obstacle.equals("partitions"));

        assertThat(at(119).time()).isEqualTo(Instant.EPOCH);
        assertThat(at(119).obstacle()).contains(obstacle);
        assertThat(at(150).time()).isEqualTo(START.plusSeconds(30));
    }

    @Test
    void afterAnOutageOfTheDatabaseTheGroupHasItsTimeAgain() {
        end = 5;
        second = 3600;
        watermark.databaseFailed();

        assertThat(at(3719).time()).isBefore(START);
        assertThat(at(3720).time()).isEqualTo(START.plusSeconds(3600));
    }

    private DeadlineWatermark.Position at(long time) {
        second = time;
        return watermark.advance(START.plusSeconds(time));
    }

    @Override
    public String name() {
        return "trips";
    }

    @Override
    public Optional<Instant> listeningSince() {
        return listeningSince;
    }

    @Override
    public LongSupplier markEnds() {
        if (brokerIsDown) {
            throw new KafkaException("no answer");
        }
        long marked = end;
        return () -> Math.max(0, marked - committed);
    }
}
