package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class OutagesTest {
    @Test
    void workIsSkippedWhileTheDatabaseIsDown() {
        assertThatNoException().isThrownBy(() -> failWith(new SQLException("connection refused", "08001")));
    }

    @Test
    void aDefectIsThrown() {
        var defect = new SQLException("no such column", "42703");

        assertThatThrownBy(() -> failWith(defect)).hasCause(defect);
    }

    private static void failWith(SQLException cause) {
        Outages.skipDuringOutage(() -> {
            throw new IllegalStateException(cause);
        });
    }
}
