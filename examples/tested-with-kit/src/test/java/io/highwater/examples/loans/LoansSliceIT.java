package io.highwater.examples.loans;

import static io.highwater.testkit.OutboxAssertions.appended;
import static io.highwater.testkit.OutboxAssertions.published;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.examples.loans.Loans.BookLent;
import io.highwater.outbox.RecordingOutbox;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Slice test that needs neither PostgreSQL nor a broker.
@JdbcTest
@Import(Loans.class)
class LoansSliceIT {
    @Autowired
    private Loans loans;

    @Autowired
    private RecordingOutbox outbox;

    @Test
    void aLoanIsAppendedInTheTransactionOfTheTest() {
        loans.lend("dune", "ann");

        appended(outbox, "loans").withKey("dune").awaitMessages(new BookLent("dune", "ann"));
        published(outbox, "loans").assertNone();
    }

    @Test
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void aRefusedLoanIsNotAnnounced() {
        loans.lend("emma", "ann");

        assertThatThrownBy(() -> loans.lend("emma", "bob")).isInstanceOf(DuplicateKeyException.class);

        published(outbox, "loans").awaitMessages(new BookLent("emma", "ann"));
    }
}
