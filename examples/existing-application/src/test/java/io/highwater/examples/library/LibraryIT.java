package io.highwater.examples.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;

/// Tests that the application's original features still work, and that its events are published.
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"highwater.relay.user=relay", "highwater.relay.password=relay", "logging.level.root=WARN"})
@HighwaterTest(
        topics = {"loans", "notices"},
        relay = true)
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class LibraryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RestTestClient http;

    LibraryIT(@LocalServerPort int port) {
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", () -> TestDatabase.jdbcUrl("orders"));
        properties.add("spring.datasource.username", () -> "orders");
        properties.add("spring.datasource.password", () -> "orders");
    }

    @Test
    void aLoanIsPublishedAndHandled(EmbeddedBroker broker) {
        http.post().uri("/books/1/loans/ann").exchange().expectStatus().isOk();

        broker.published("loans").awaitMessages(new BookLent(1, "ann"));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> http.get()
                        .uri("/books/1/readers")
                        .exchange()
                        .expectBody()
                        .json("[\"ann\"]"));
    }

    @Test
    void theEventOfAnAggregateIsPublishedWhenItIsSaved(EmbeddedBroker broker, @Autowired BookRepository books) {
        http.delete().uri("/books/1/loans/bob").exchange().expectStatus().isOk();
        var book = books.existing(1);
        book.takeBack("bob");
        books.save(book); // no transaction other than the repository's own

        broker.published("loans").awaitMessages(new BookReturned(1, "bob"), new BookReturned(1, "bob"));
    }

    @Test
    void aLoanThatIsRefusedAtTheCommitIsNotPublished(EmbeddedBroker broker) {
        http.post().uri("/books/2/loans/ann").exchange().expectStatus().isEqualTo(500);

        broker.published("loans").assertNone();
    }

    @Test
    void aMessageThatCannotBeReadBecomesADeadLetterWithItsBytes(EmbeddedBroker broker) {
        broker.send("loans", "ann", "{", Map.of("ce_id", "1", "ce_type", "BookLent.v1"));

        broker.published("loans-dlt").within(TIMEOUT).awaitValues("{");
    }

    @Test
    void itsOwnErrorsAndPagesAreAsBefore() {
        http.get().uri("/books/9/readers").exchange().expectStatus().isNotFound();
        http.get().uri("/actuator/prometheus").exchange().expectStatus().isNotFound();
    }

    @Test
    void itsOwnJsonTemplateAndListenerAreAsBefore() {
        http.post()
                .uri("/notice")
                .header("API-Version", "2")
                .body(Map.of("text", 5, "unknown", true))
                .exchange()
                .expectStatus()
                .isOk();

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> http.get().uri("/notice").exchange().expectBody().json("{\"text\": \"5\"}"));
    }

    @Test
    void springHasNoWarningAboutTheLibraries(CapturedOutput log) {
        assertThat(log).doesNotContain("BeanPostProcessorChecker");
    }

    @Test
    void noBeanOfTheLibrariesAppliesToTheApplication(@Autowired ApplicationContext beans) {
        assertThat(List.of(
                        CommonErrorHandler.class,
                        KafkaListenerConfigurer.class,
                        ScheduledTaskHolder.class,
                        Clock.class))
                .allSatisfy(type -> assertThat(beans.getBeanNamesForType(type)).isEmpty());
        assertThat(beans.getBean(ConcurrentKafkaListenerContainerFactory.class))
                .isSameAs(beans.getBean("kafkaListenerContainerFactory"));
    }
}
