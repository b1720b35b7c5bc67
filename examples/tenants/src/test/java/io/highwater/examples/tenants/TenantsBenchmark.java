package io.highwater.examples.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.OperatingSystemMXBean;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.internal.tenant.Tenancy;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs what idle tenants cost, and how long an erasure takes in large tables.
class TenantsBenchmark {
    private static final Logger LOG = LoggerFactory.getLogger(TenantsBenchmark.class);
    private static final int IDLE_SECONDS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @ParameterizedTest
    @CsvSource({"SHARED, 3", "SHARED, 1000", "SHARED, 10000", "DATABASES, 3", "DATABASES, 30"})
    void idleTenants(Layout layout, int count) throws InterruptedException {
        var clinics = new ArrayList<>(Instance.CLINICS);
        IntStream.range(clinics.size(), count).forEach(n -> clinics.add("clinic" + n));
        try (var world =
                new World(layout, "idle_%s_%s".formatted(count, layout.name().length()), Integer.MAX_VALUE)) {
            clinics.forEach(world::create);
            var startNs = System.nanoTime();
            try (var application = Instance.start(world.arguments(), "clinics=" + String.join(",", clinics))) {
                var tenancy = application.getBean(Tenancy.class);
                await().atMost(TIMEOUT)
                        .until(() -> tenancy.databases().stream()
                                        .mapToInt(it -> it.tenants().size())
                                        .sum()
                                == count);
                var untilServed = Duration.ofNanos(System.nanoTime() - startNs);
                Instance.book(application, "north", "first", Duration.ofDays(1));
                Thread.sleep(Duration.ofSeconds(15));

                var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
                system.getCpuLoad();
                Thread.sleep(Duration.ofSeconds(IDLE_SECONDS));
                LOG.info(
                        "{} tenants, {}: all served after {} ms; idle, the machine uses {}% of a core",
                        count,
                        layout,
                        untilServed.toMillis(),
                        Math.round(system.getCpuLoad() * system.getAvailableProcessors() * 100));
            }
        }
    }

    @Test
    void anErasureAmongAMillionRows() {
        try (var world = new World(Layout.SHARED, "many_rows", Integer.MAX_VALUE);
                var application = Instance.start(world.arguments())) {
            world.sqlOf("north").sql("""
                ALTER PUBLICATION outbox DROP TABLE outbox_event;
                INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload)
                SELECT gen_random_uuid(), 'visits', n, 'Other.v1', '/other', n, repeat('x', 300)
                FROM generate_series(1, 1000000) n;
                INSERT INTO saga_step (saga_id, step, reply, business_key, tenant)
                SELECT gen_random_uuid(), 'step', repeat('x', 100), n, 'north' FROM generate_series(1, 1000000) n;
                ANALYZE\
                """).update();
            for (var key : List.of("a", "b", "c")) {
                var startNs = System.nanoTime();
                application
                        .getBean(Clinics.class)
                        .runAs(
                                "north",
                                () -> assertThat(application
                                                .getBean(Erasure.class)
                                                .erase(key)
                                                .isComplete())
                                        .isTrue());
                LOG.info(
                        "an erasure takes {} ms",
                        Duration.ofNanos(System.nanoTime() - startNs).toMillis());
            }
        }
    }
}
