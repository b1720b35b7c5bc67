package io.highwater.examples.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.TestDatabase;
import io.highwater.testkit.HighwaterTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@Tag("full")
@SpringBootTest
@HighwaterTest
@DirtiesContext
class SlowCallsIT {
    @Autowired
    private JdbcClient jdbc;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", () -> TestDatabase.jdbcUrl("orders"));
        properties.add("spring.datasource.username", () -> "orders");
        properties.add("spring.datasource.password", () -> "orders");
    }

    @Test
    void theDemoChecksAllAddressesInOverlappingCalls() {
        assertThat(jdbc.sql("SELECT address FROM checked_address")
                        .query(String.class)
                        .list())
                .hasSize(100)
                .contains("7 MILL ROAD");
        assertThat(jdbc.sql("""
            SELECT EXISTS (SELECT FROM checked_address one, checked_address other
                WHERE one.begun_at < other.begun_at AND other.begun_at < one.ended_at)\
            """).query(Boolean.class).single()).isTrue();
    }
}
