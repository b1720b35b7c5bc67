package io.highwater.listeners;

import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.handle.HandlerContext;
import io.highwater.listeners.internal.position.PositionTable;
import io.highwater.listeners.internal.readmodel.Declarations;
import io.highwater.listeners.internal.readmodel.ReadModel;
import io.highwater.listeners.internal.readmodel.ReadModelManager;
import io.highwater.listeners.internal.readmodel.ReadModelsEndpoint;
import io.highwater.listeners.internal.readmodel.ReplayTables;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.AutoCommit;
import javax.sql.DataSource;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/// The beans that build and replay an application's read models.
@Configuration(proxyBeanMethods = false)
final class ReadModelsConfiguration {
    ReadModelsConfiguration() {}

    @Bean
    Declarations highwaterReadModelDeclarations(
            DataSource dataSource,
            Tables tables,
            Tenancy tenancy,
            HandlerContext handlers,
            KafkaClients clients,
            Environment environment) {
        var positions = new PositionTable(dataSource, tables, tenancy);
        var context = new ReadModel.Context(
                new ReplayTables(dataSource, tables),
                tenancy,
                handlers.transactions(),
                new AutoCommit(dataSource),
                group -> handlers.inbox().knows(group) || positions.hasForgotten(group),
                clients.admin());
        return new Declarations(context, environment::resolveRequiredPlaceholders);
    }

    @Bean
    ReadModelManager highwaterReadModels(Declarations declarations) {
        return new ReadModelManager(declarations);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebEndpoint.class)
    static final class EndpointConfiguration {
        private EndpointConfiguration() {}

        @Bean
        static ReadModelsEndpoint highwaterReadModelsEndpoint(ReadModelManager models) {
            return new ReadModelsEndpoint(models);
        }
    }
}
