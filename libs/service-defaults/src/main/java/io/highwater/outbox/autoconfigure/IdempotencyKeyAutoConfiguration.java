package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.schema.SchemaSettings;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import io.highwater.outbox.web.internal.idempotency.IdempotencyKeyResolver;
import io.highwater.outbox.web.internal.idempotency.IdempotencyKeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configures [IdempotencyKey] parameters. Only a service with such a parameter gets their table.
@AutoConfiguration(after = JdbcOutboxAutoConfiguration.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(WebMvcConfigurer.class)
@ConditionalOnBean(Schemas.class)
@EnableConfigurationProperties(IdempotencyKeyAutoConfiguration.Settings.class)
public final class IdempotencyKeyAutoConfiguration {
    private final ObjectProvider<RequestMappingHandlerMapping> mappings;

    /// @param keep How long a repeated request is recognised; 0 is for ever.
    @ConfigurationProperties("highwater.idempotency-key")
    record Settings(@DefaultValue("7d") Duration keep) {}

    IdempotencyKeyAutoConfiguration(ObjectProvider<RequestMappingHandlerMapping> mappings) {
        this.mappings = mappings;
    }

    @Bean
    IdempotencyKeyStore highwaterIdempotencyKeys(
            DataSource dataSource, Tables tables, PlatformTransactionManager transactions, JsonMapper json) {
        return new IdempotencyKeyStore(
                JdbcClient.create(dataSource),
                tables,
                new RepeatedTransactions(new TransactionTemplate(transactions)),
                json);
    }

    @Bean
    WebMvcConfigurer highwaterIdempotencyKeyParameters(IdempotencyKeyStore store) {
        return new WebMvcConfigurer() {
            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new IdempotencyKeyResolver(store));
            }
        };
    }

    /// Creates the table wherever the libraries' other tables are created: by their own scripts, or by Flyway.
    @Bean
    SmartInitializingSingleton highwaterIdempotencyKeyTable(
            Schemas schemas, SchemaSetup setup, ObjectProvider<Flyway> flyway, CurrentTenant tenant) {
        return () -> {
            if (!tenant.hasTenants()) {
                setUpTable(schemas, setup, flyway);
            }
        };
    }

    @Bean
    DatabaseSetup highwaterTenantsIdempotencyKeyTable(
            Schemas schemas, SchemaSetup setup, ObjectProvider<Flyway> flyway) {
        return () -> setUpTable(schemas, setup, flyway);
    }

    private void setUpTable(Schemas schemas, SchemaSetup setup, ObjectProvider<Flyway> flyway) {
        var hasDatabase = setup.usesDatabase() || (flyway.getIfUnique() != null && !setup.isTestWithoutPostgres());
        if (!hasDatabase || !isUsed()) {
            return;
        }
        if (setup.mode() == SchemaSettings.Mode.VALIDATE) {
            schemas.validate(IdempotencyKeyStore.SCHEMA);
        } else {
            schemas.migrate(IdempotencyKeyStore.SCHEMA);
        }
    }

    @Bean
    Expiry highwaterIdempotencyKeyExpiry(IdempotencyKeyStore store, Settings settings, ObjectProvider<Clock> clock) {
        return new Expiry(
                "idempotency keys",
                settings.keep(),
                clock.getIfUnique(Clock::systemUTC),
                (before, limit) -> isUsed() ? store.deleteBefore(before, limit) : 0);
    }

    @Bean
    @Order(Eraser.TABLES)
    Eraser highwaterResponseEraser(IdempotencyKeyStore store, Settings settings, ObjectProvider<Clock> clock) {
        return (keys, findings) -> {
            var count = isUsed() ? store.erase(keys) : 0;
            if (count > 0) {
                findings.erased("stored responses", count);
                findings.remains(
                        "the user ids of idempotency keys",
                        settings.keep().isPositive()
                                ? clock.getIfUnique(Clock::systemUTC).instant().plus(settings.keep())
                                : null,
                        "highwater.idempotency-key.keep");
            }
        };
    }

    private boolean isUsed() {
        return mappings.stream()
                .flatMap(mapping -> mapping.getHandlerMethods().values().stream())
                .flatMap(method -> Stream.of(method.getMethodParameters()))
                .anyMatch(IdempotencyKeyResolver::isKey);
    }
}
