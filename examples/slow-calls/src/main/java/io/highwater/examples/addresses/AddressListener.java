package io.highwater.examples.addresses;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/// Checks each address over HTTP and stores the result. A setting controls how many customers are handled in parallel.
@Component
class AddressListener {
    private final RestClient postOffice;
    private final JdbcClient jdbc;

    AddressListener(RestClient.Builder http, PostOfficeStub stub, JdbcClient jdbc) {
        this.postOffice = http.baseUrl(stub.url()).build();
        this.jdbc = jdbc;
    }

    @KafkaListener(groupId = "address-checks", topics = AddressEntered.TOPIC)
    void on(AddressEntered entered) {
        var checked = postOffice.post().body(entered.address()).retrieve().requiredBody(String.class);
        jdbc.sql("""
            INSERT INTO checked_address (customer, address) VALUES (?, ?)
            ON CONFLICT (customer) DO UPDATE SET address = excluded.address\
            """).params(entered.customer(), checked).update();
    }
}
