package io.highwater.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.contracts.orders.CancellationRequested;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoggedMessageTest {
    private static final UUID ORDER = new UUID(0, 1);

    @ParameterizedTest
    @ValueSource(strings = {", \"reason\": \"late\"", ", \"reason\": \"late\", \"operator\": null, \"note\": null"})
    void aNullableFieldMayBeAbsentOrNull(String fields) {
        assertThat(cancellationWith(fields)).isEqualTo(new CancellationRequested(ORDER, "ann", "late", Instant.EPOCH));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"reason\": null"})
    void anyOtherFieldIsRequired(String fields) {
        assertThatIllegalArgumentException().isThrownBy(() -> cancellationWith(fields));
    }

    private static CancellationRequested cancellationWith(String fields) {
        var json = "{\"orderId\": \"%s\", \"userId\": \"ann\", \"requestedAt\": \"%s\"%s}"
                .formatted(ORDER, Instant.EPOCH, fields);
        return new LoggedMessage(ORDER, "CancellationRequested.v1", "", Instant.EPOCH, json)
                .as(CancellationRequested.class);
    }
}
