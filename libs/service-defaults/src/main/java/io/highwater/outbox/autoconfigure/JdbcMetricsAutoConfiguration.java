package io.highwater.outbox.autoconfigure;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.autoconfigure.internal.CountingSockets;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/// Counts the round trips and transactions of the service's connection pool. `./highwater load` prints them.
@AutoConfiguration
@ConditionalOnBooleanProperty("highwater.jdbc.metrics")
public final class JdbcMetricsAutoConfiguration {
    JdbcMetricsAutoConfiguration() {}

    @Bean
    static JdbcMetrics highwaterJdbcMetrics(Environment environment) {
        return new JdbcMetrics(environment.getProperty("spring.application.name", "application"));
    }

    static final class JdbcMetrics implements BeanPostProcessor, MeterBinder, Ordered {
        private final String service;

        JdbcMetrics(String service) {
            this.service = service;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof HikariDataSource pool
                    && !pool.getDataSourceProperties().containsKey("socketFactory")) {
                pool.addDataSourceProperty("socketFactory", CountingSockets.class.getName());
                pool.addDataSourceProperty("socketFactoryArg", service);
            }
            return bean;
        }

        @Override
        public void bindTo(MeterRegistry meters) {
            FunctionCounter.builder("highwater.jdbc.round.trips", CountingSockets.roundTrips(service), LongAdder::sum)
                    .description("times that the service waited for an answer of PostgreSQL")
                    .register(meters);
            FunctionCounter.builder("highwater.jdbc.transactions", meters, JdbcMetrics::transactions)
                    .description("transactions, those that only read and single statements included")
                    .register(meters);
        }

        /// Counts connection acquisitions, because each transaction borrows a connection once.
        private static double transactions(MeterRegistry meters) {
            return meters.find("hikaricp.connections.acquire").timers().stream()
                    .mapToDouble(Timer::count)
                    .sum();
        }

        /// Runs before other post-processors wrap the pool.
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
