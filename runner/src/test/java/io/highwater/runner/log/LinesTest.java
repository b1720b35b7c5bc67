package io.highwater.runner.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.log.Line.Kind;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinesTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T23:00:00Z");

    private final LineParser parser = new LineParser("order-service", Clock.fixed(MIDNIGHT, ZONE));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        WARN    | 23:59:59.900 WARN Connectors - the connector waits
        ROUTINE | 2026-01-01T23:59:59.900+01:00 INFO Roles - in sync are now [1, 2]
        ERROR   | 2026-01-01T22:59:59.900Z ERROR Broker - a disk has failed
        ROUTINE | 2026-01-01 22:59:59.900 GMT [7] LOG:  starting PostgreSQL
        ROUTINE | 2026-01-01 22:59:59.900 GMT [7] FATAL:  the database system is starting up
        ERROR   | 2026-01-01 22:59:59.900 GMT [7] FATAL:  sorry, too many clients already
        WARN    | 2026-01-01 22:59:59.900 GMT [7] LOG:  invalidating obsolete replication slot "orders"
        WARN    | 2026-01-01 22:59:59.900 GMT [7] LOG:  client backend (PID 9) was terminated by signal 9: Killed
        ROUTINE | 7:M 01 Jan 2026 23:59:59.900 # Server initialized
        WARN    | 7:M 01 Jan 2026 23:59:59.900 # Failed listening on port 16379
        """)
    void everyFormatGivesItsKindAndItsTimeAlsoAcrossMidnight(Kind kind, String text) {
        assertThat(parser.parse(text)).returns(kind, Line::kind).returns(MIDNIGHT.minusMillis(100), Line::time);
    }

    @Test
    void whatContinuesRoutineIsRoutineAndAnythingElseIsShown() {
        assertThat("""
            highwater 0.1.0 (commit 0) started in 914 ms
              listens on PLAINTEXT://localhost:9092
            java.lang.OutOfMemoryError
              at Somewhere
            """.lines().map(parser::parse).map(Line::kind))
                .containsExactly(Kind.ROUTINE, Kind.ROUTINE, Kind.UNKNOWN, Kind.UNKNOWN);
    }

    @Test
    void aLineFromTheFutureWaitsOnlyOneRound() {
        var order = new LineSorter();
        Line line = parser.parse("03:00:00.000 INFO early");

        assertThat(order.next(List.of(line))).isEmpty();
        assertThat(order.next(List.of())).containsExactly(line);
    }

    @Test
    void onlyATerminalWithoutNoColorGetsColours() {
        Line line = parser.parse("00:00:00.000 WARN late");

        assertThat(Layout.of(true, Map.of(), ZONE).brief(line)).contains("\u001b[33mWARN late");
        assertThat(Layout.of(true, Map.of("NO_COLOR", "1"), ZONE).brief(line))
                .isEqualTo(Layout.of(false, Map.of(), ZONE).brief(line))
                .isEqualTo("00:00:00.000 order                WARN late");
    }
}
