package io.highwater.examples.addresses;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.highwater.outbox.consume.InboxEntry;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

/// Checks each address over HTTP, without a transaction, and then stores the result with the message's inbox row. While
/// the circuit is open, messages wait and use up no attempts.
@Component
class AddressListener {
    private final RestClient postOffice;
    private final CircuitBreaker breaker = CircuitBreaker.ofDefaults("post-office");
    private final JdbcClient jdbc;

    AddressListener(RestClient.Builder http, PostOfficeStub stub, JdbcClient jdbc) {
        this.postOffice = http.baseUrl(stub.url()).build();
        this.jdbc = jdbc;
    }

    @KafkaListener(groupId = "address-checks", topics = AddressEntered.TOPIC)
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void on(AddressEntered entered, InboxEntry entry) {
        var calledAt = OffsetDateTime.now(ZoneOffset.UTC);
        var checked = breaker.executeSupplier(() -> postOffice
                .post()
                .header("Idempotency-Key", entry.idempotencyKey())
                .body(entered.address())
                .retrieve()
                .requiredBody(String.class));
        entry.commitWith(() ->
                jdbc.sql("""
            INSERT INTO checked_address (customer, address, begun_at) VALUES (?, ?, ?)
            ON CONFLICT (customer) DO UPDATE SET address = excluded.address\
            """).params(entered.customer(), checked, calledAt).update());
    }
}
