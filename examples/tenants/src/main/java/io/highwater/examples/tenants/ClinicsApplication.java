package io.highwater.examples.tenants;

import java.util.Objects;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.annotation.Bean;

/// Books visits for several clinics.
@SpringBootApplication(proxyBeanMethods = false)
public class ClinicsApplication {
    static void main(String[] arguments) {
        SpringApplication.run(ClinicsApplication.class, arguments);
    }

    /// Hibernate needs a value even at the start, when no clinic is current.
    @Bean
    HibernatePropertiesCustomizer tenantIds(Clinics clinics) {
        var resolver = new CurrentTenantIdentifierResolver<String>() {
            @Override
            public String resolveCurrentTenantIdentifier() {
                return Objects.requireNonNullElse(clinics.current(), "");
            }

            @Override
            public boolean validateExistingCurrentSessions() {
                return true;
            }
        };
        return properties -> properties.put(MultiTenancySettings.MULTI_TENANT_IDENTIFIER_RESOLVER, resolver);
    }
}
