package io.highwater.outbox.boot;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantsHealthIndicator;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.tenant.Tenants;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Configures how the libraries follow the application's [Tenants] bean, if it has one.
@Configuration(proxyBeanMethods = false)
final class TenancyConfiguration {
    TenancyConfiguration() {}

    @Bean
    static CurrentTenant highwaterCurrentTenant(ListableBeanFactory beans) {
        var names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, Tenants.class, true, false);
        return names.length == 0 ? CurrentTenant.NONE : new CurrentTenant(() -> beans.getBean(Tenants.class));
    }

    @Bean
    @Lazy(false)
    Tenancy highwaterTenancy(
            DataSource dataSource, Tables tables, SchemaSetup setup, ObjectProvider<DatabaseSetup> setups) {
        var jdbc = JdbcClient.create(dataSource);
        return new Tenancy(
                tables.tenant(),
                () -> jdbc.sql(tables.in("SELECT " + Placement.PLACE))
                        .query(String.class)
                        .single(),
                () -> setups.orderedStream().toList(),
                !setup.isTestWithoutPostgres());
    }

    @Bean
    Placement highwaterPlacement(DataSource dataSource, Tables tables, Tenancy tenancy, OutboxSettings settings) {
        return new Placement(dataSource, tables, tenancy, settings.publication());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnBean(Tenants.class)
    static final class Health {
        @Bean
        HealthIndicator tenantsHealthIndicator(Tenancy tenancy) {
            return new TenantsHealthIndicator(tenancy);
        }
    }
}
