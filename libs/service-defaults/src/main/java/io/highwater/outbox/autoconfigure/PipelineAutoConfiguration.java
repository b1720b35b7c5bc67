package io.highwater.outbox.autoconfigure;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.pipeline.CountingSockets;
import io.highwater.outbox.pipeline.PipelinedDataSource;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/// Makes the service's pool a [PipelinedDataSource], and counts its round trips and transactions. A service has to ask
/// for it, because a write then fails later than its code may expect.
@AutoConfiguration
@ConditionalOnBooleanProperty("highwater.jdbc.pipeline")
public final class PipelineAutoConfiguration {
    PipelineAutoConfiguration() {}

    @Bean
    static Pipelining highwaterPipelining(Environment environment) {
        return new Pipelining(environment.getProperty("spring.application.name", "application"));
    }

    static final class Pipelining implements BeanPostProcessor, MeterBinder, Ordered {
        private final String service;
        private final LongAdder transactions = new LongAdder();

        Pipelining(String service) {
            this.service = service;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof HikariDataSource pool)) {
                return bean;
            }
            if (!pool.getDataSourceProperties().containsKey("socketFactory")) {
                pool.addDataSourceProperty("socketFactory", CountingSockets.class.getName());
                pool.addDataSourceProperty("socketFactoryArg", service);
            }
            return new PipelinedDataSource(pool, transactions);
        }

        @Override
        public void bindTo(MeterRegistry meters) {
            FunctionCounter.builder("highwater.jdbc.round.trips", CountingSockets.roundTrips(service), LongAdder::sum)
                    .description("times that the service waited for an answer of PostgreSQL")
                    .register(meters);
            FunctionCounter.builder("highwater.jdbc.transactions", transactions, LongAdder::sum)
                    .description("transactions, those that only read and single statements included")
                    .register(meters);
        }

        /// Next to the pool, inside of whatever else wraps it.
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
