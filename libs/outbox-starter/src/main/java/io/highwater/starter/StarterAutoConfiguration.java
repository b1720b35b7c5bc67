package io.highwater.starter;

import io.highwater.outbox.consume.ListenersAutoConfiguration;
import io.highwater.outbox.consume.internal.failure.DeliveryFailures;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonErrorHandler;

/// Gives untyped listeners a dead letter topic. Spring Boot sets the error handler on its container factory.
@AutoConfiguration(after = ListenersAutoConfiguration.class)
@ConditionalOnBean(DeliveryFailures.class)
public final class StarterAutoConfiguration {
    StarterAutoConfiguration() {}

    @Bean(DeliveryFailures.UNTYPED_ERROR_HANDLER)
    @ConditionalOnMissingBean
    CommonErrorHandler highwaterUntypedErrorHandler(DeliveryFailures failures, KafkaTemplate<?, ?> deadLetters) {
        return failures.untypedErrorHandler(deadLetters);
    }
}
