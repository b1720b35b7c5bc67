package io.highwater.examples.tenants;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/// The application on a layout, in this JVM or as a process that books visits until it is killed.
final class Instance {
    static final List<String> CLINICS = List.of("north", "south", "west");
    static final int VISITS = 12;
    static final String FEW_ATTEMPTS = "highwater.listener.attempts=3";

    private Instance() {}

    /// @param arguments the seed, and for each application the [World#arguments] with commas between them
    static void main(String[] arguments) throws InterruptedException {
        var applications = Stream.of(arguments)
                .skip(1)
                .map(each -> start(List.of(each.split(",", -1)), FEW_ATTEMPTS))
                .toList();
        applications.forEach(each -> Thread.startVirtualThread(() -> bookAll(each, Long.parseLong(arguments[0]))));
        Thread.sleep(Duration.ofMinutes(10));
    }

    static ConfigurableApplicationContext start(List<String> arguments, String... settings) {
        var layout = Layout.valueOf(arguments.get(0));
        ApplicationContextInitializer<GenericApplicationContext> routing = context -> context.registerBean(
                Layout.Routing.class,
                () -> new Layout.Routing(
                        context.getBean(Clinics.class),
                        clinic -> layout.urlOf(arguments.get(1), arguments.get(2), clinic),
                        arguments.get(2)));
        var usual = Stream.of(
                "spring.kafka.bootstrap-servers=" + arguments.get(3),
                "spring.kafka.consumer.properties.session.timeout.ms=3000",
                "spring.kafka.consumer.heartbeat-interval=300ms",
                "spring.sql.init.mode=never",
                "spring.jpa.hibernate.ddl-auto=none",
                "spring.jpa.database-platform=org.hibernate.dialect.PostgreSQLDialect",
                "spring.jpa.properties.hibernate.boot.allow_jdbc_metadata_access=false",
                "management.health.db.enabled=false",
                "highwater.outbox.relay-role=",
                "highwater.saga.grace=0s");
        return new SpringApplicationBuilder(ClinicsApplication.class)
                .initializers(routing)
                .properties("spring.main.web-application-type=none")
                .run(Stream.concat(usual, Stream.of(settings)).map("--"::concat).toArray(String[]::new));
    }

    /// Books the same visits in each clinic, in a seeded order, and repeats what fails.
    static void bookAll(ConfigurableApplicationContext application, long seed) {
        var bookings = new ArrayList<Map.Entry<String, String>>();
        CLINICS.forEach(clinic ->
                IntStream.range(0, VISITS).forEach(n -> bookings.add(Map.entry(clinic, "visit-" + n))));
        Collections.shuffle(bookings, new Random(seed));
        bookings.forEach(booking -> await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> {
                    book(application, booking.getKey(), booking.getValue(), Duration.ofMillis(300));
                    return true;
                }));
    }

    static void book(ConfigurableApplicationContext application, String clinic, String visit, Duration untilReminder) {
        application
                .getBean(Clinics.class)
                .runAs(
                        clinic,
                        () -> application
                                .getBean(Visits.class)
                                .book(new Visit(visit, addressOf(clinic, visit)), untilReminder));
    }

    /// The address shows which clinic has booked the visit.
    static String addressOf(String clinic, String visit) {
        return "%s@%s.example".formatted(visit, clinic);
    }
}
