package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.outbox.tenant.Tenants;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;

/// Gives tenants to a service whose Flyway makes the libraries' tables.
@SpringBootTest(classes = TestApplication.class, properties = "highwater.database=landlords")
@Import(StarterTenantsIT.Landlords.class)
@DirtiesContext
@Tag("full")
class StarterTenantsIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("landlords");
        TestBroker.useForServices();
    }

    @MessageType("FlatLet.v1")
    record FlatLet(String by) {}

    static final class Landlords implements Tenants {
        private static final ScopedValue<String> CURRENT = ScopedValue.newInstance();

        @Override
        public @Nullable String current() {
            return CURRENT.isBound() ? CURRENT.get() : null;
        }

        @Override
        public void runAs(String tenant, Runnable work) {
            ScopedValue.where(CURRENT, tenant).run(work);
        }

        @Override
        public List<String> all() {
            return List.of("north", "south");
        }
    }

    @Test
    void equalSagaIdsAreTwoStepsAndAnErasedOneIsNeitherRunNorTakenForUntried(
            @Autowired Tenants tenants,
            @Autowired SagaSteps steps,
            @Autowired Erasure erasure,
            @Autowired TransactionTemplate transactions) {
        var saga = UUID.randomUUID();
        var runs = new ArrayList<String>();
        Runnable letAsEach = () -> tenants.all()
                .forEach(tenant -> tenants.runAs(
                        tenant,
                        () -> transactions.executeWithoutResult(
                                _ -> steps.executeOnce(saga, "let", FlatLet.class, () -> {
                                    runs.add(tenant);
                                    return new FlatLet(tenant);
                                }))));
        Runnable undo = () -> transactions.executeWithoutResult(_ -> steps.compensate(
                "saga_replies", saga, "let", FlatLet.class, let -> runs.add("undo " + let.by()), new FlatLet("")));

        letAsEach.run();
        tenants.runAs("north", () -> erasure.erase(saga.toString()));
        letAsEach.run();
        tenants.runAs("south", undo);

        assertThatThrownBy(() -> tenants.runAs("north", undo)).hasMessageContaining("its reply is erased");
        assertThat(runs).containsExactly("north", "south", "undo south");
    }
}
