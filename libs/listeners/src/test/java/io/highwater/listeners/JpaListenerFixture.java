package io.highwater.listeners;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/// Runs listeners in an application with Spring Data JPA. A failed message becomes a dead letter without a retry.
abstract class JpaListenerFixture extends ConfiguredListenerFixture {
    @Autowired
    JdbcClient jdbc;

    @Entity(name = "Shelf")
    @Table(name = "jpa_shelf")
    static class Shelf {
        @Id
        String id;

        int units;
    }

    interface ShelfRepository extends JpaRepository<Shelf, String> {
        @Modifying
        @Query("UPDATE Shelf SET units = units - 1 WHERE id = :id")
        void take(String id);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement(proxyTargetClass = true)
    @EnableJpaRepositories(considerNestedRepositories = true)
    static class Jpa {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(database);
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setManagedTypes(PersistenceManagedTypes.of(Shelf.class.getName()));
            return factory;
        }

        @Bean
        @Primary
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    @BeforeEach
    void createTable() {
        jdbc.sql("CREATE TABLE IF NOT EXISTS jpa_shelf (id text PRIMARY KEY, units int)")
                .update();
    }

    ApplicationContextRunner jpaApplication() {
        return withoutListeners("attempts=1").withUserConfiguration(Jpa.class).withBean(JdbcClient.class, () -> jdbc);
    }

    /// Waits for this many dead letters of the first partition, and returns their exception messages.
    List<String> deadLetterCauses(int count) {
        var partition = List.of(new TopicPartition(name + "-dlt", 0));
        var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        try (var consumer = clients.consumers().createConsumer("reader", "")) {
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
            awaitThat(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return records.size() >= count;
            });
        }
        return records.stream()
                .map(record -> record.headers().lastHeader(KafkaHeaders.DLT_EXCEPTION_MESSAGE))
                .map(header -> new String(header.value(), StandardCharsets.UTF_8))
                .toList();
    }
}
