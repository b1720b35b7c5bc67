package io.highwater.saga.web;

import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.SagaAutoConfiguration;
import io.highwater.saga.SagaSettings;
import io.highwater.saga.Sagas;
import io.highwater.saga.internal.execution.FailedInputs;
import io.highwater.saga.store.SagaViews;
import io.swagger.v3.oas.models.media.StringSchema;
import java.time.Clock;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ResourceLoader;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/// Auto-configures the operator endpoints if `highwater.saga.endpoints.enabled` is true.
@AutoConfiguration(after = SagaAutoConfiguration.class)
@ConditionalOnBooleanProperty("highwater.saga.endpoints.enabled")
@ConditionalOnBean(Sagas.class)
@EnableConfigurationProperties(SagaEndpointSettings.class)
public final class SagaEndpointsAutoConfiguration {
    private static final String MVC = "org.springframework.web.servlet.DispatcherServlet";
    private static final String VALIDATORS = "classpath:META-INF/services/jakarta.validation.spi.ValidationProvider";

    SagaEndpointsAutoConfiguration(ResourceLoader resources) {
        // Without a validator, Spring would skip the validation of requests.
        if (!ClassUtils.isPresent(MVC, resources.getClassLoader())
                || !resources.getResource(VALIDATORS).exists()) {
            throw new SetupException("The saga endpoints need Spring MVC and Jakarta Validation: add"
                    + " spring-boot-starter-webmvc and spring-boot-starter-validation, or remove"
                    + " highwater.saga.endpoints.enabled.");
        }
    }

    /// A separate configuration, so that the constructor's class path check can run without MVC and validation.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {MVC, "jakarta.validation.Validator"})
    static final class Controller {
        @Bean
        SagaController highwaterSagaController(
                Sagas sagas,
                SagaViews views,
                PayloadReader payloads,
                SagaSettings settings,
                SagaEndpointSettings endpoints,
                Tenancy tenancy,
                PlatformTransactionManager transactionManager,
                ObjectProvider<Clock> clock) {
            LoggerFactory.getLogger(SagaController.class)
                    .info("operators' endpoints for sagas are at {}", endpoints.path());
            return new SagaController(
                    sagas,
                    views,
                    payloads,
                    settings.businessKeyName(),
                    tenancy,
                    new RepeatedTransactions(new TransactionTemplate(transactionManager)),
                    clock.getIfUnique(Clock::systemUTC));
        }

        @Bean
        FailedInputController highwaterSagaFailedInputController(
                FailedInputs inputs, Tenancy tenancy, SagaSettings settings) {
            return new FailedInputController(inputs, tenancy, settings.businessKeyName());
        }
    }

    /// Adds the configured name of the business key to the OpenAPI schemas, because springdoc cannot detect it.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(GlobalOpenApiCustomizer.class)
    static final class Description {
        @Bean
        GlobalOpenApiCustomizer highwaterSagaBusinessKey(SagaSettings settings) {
            var resources = List.of(SagaResource.class.getSimpleName(), SagaPage.SagaSummary.class.getSimpleName());
            return api -> {
                var schemas =
                        api.getComponents() == null ? null : api.getComponents().getSchemas();
                if (schemas != null) {
                    resources.stream()
                            .filter(schemas::containsKey)
                            .map(schemas::get)
                            .forEach(schema -> {
                                schema.getProperties().remove("businessKey");
                                schema.addProperty(settings.businessKeyName(), new StringSchema());
                            });
                }
            };
        }
    }
}
