package io.highwater.outbox.internal.erasure;

import io.highwater.outbox.internal.housekeeping.OutboxDays;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.AutoCommit;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Configures the [Erasure] bean and its endpoint.
@Configuration(proxyBeanMethods = false)
public final class ErasureConfiguration {
    ErasureConfiguration() {}

    @Bean
    @DependsOn("highwaterSchemas")
    Erasers highwaterErasure(ObjectProvider<Eraser> beans, Tenancy tenancy) {
        return new Erasers(beans, tenancy);
    }

    @Bean
    @Order(Eraser.OUTBOX)
    Eraser highwaterOutboxEraser(DataSource dataSource, Tables tables, OutboxDays days) {
        return new OutboxEraser(JdbcClient.create(dataSource), tables, days, new AutoCommit(dataSource));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebEndpoint.class)
    static final class Endpoint {
        @Bean
        ErasureEndpoint highwaterErasureEndpoint(Erasers erasers) {
            return new ErasureEndpoint(erasers);
        }
    }
}
