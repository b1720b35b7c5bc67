package io.highwater.examples.cards;

import io.highwater.saga.SagaAutoConfiguration;
import io.highwater.saga.web.SagaEndpointsAutoConfiguration;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/// Starts instances of the application, in this JVM or as processes.
record BoxOffice(TestServer postgres, String brokers, ProviderStandIn provider) {
    @EnableAutoConfiguration(exclude = {SagaAutoConfiguration.class, SagaEndpointsAutoConfiguration.class})
    @Import({CardListener.class, CardProvider.class})
    static class Participant {}

    ConfigurableApplicationContext start(String... settings) {
        return SpringApplication.run(
                CardPaymentsApplication.class, arguments(settings).toArray(String[]::new));
    }

    /// Starts only the participant, as a process that ends with the test's JVM at the latest.
    Process fork(String... settings) {
        var java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                BoxOffice.class.getName());
        try {
            return new ProcessBuilder(
                            Stream.concat(java, arguments(settings).stream()).toList())
                    .redirectErrorStream(true)
                    .redirectOutput(
                            Redirect.appendTo(Path.of("target", "instances.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void main(String[] arguments) throws IOException {
        try (var _ = SpringApplication.run(Participant.class, arguments)) {
            System.in.readAllBytes(); // Standard input is closed when the test's JVM exits.
        }
    }

    private List<String> arguments(String... settings) {
        var usual = Stream.of(
                "server.address=localhost",
                "server.port=0",
                "logging.level.root=WARN",
                "spring.datasource.url=" + Postgres.jdbcUrl(postgres, "postgres"),
                "spring.datasource.username=" + Postgres.SUPERUSER,
                "spring.datasource.password=" + Postgres.SUPERUSER,
                "highwater.outbox.relay-role=",
                "spring.kafka.bootstrap-servers=" + brokers,
                "cards.provider-url=" + provider.url());
        return Stream.concat(usual, Stream.of(settings)).map("--"::concat).toList();
    }
}
