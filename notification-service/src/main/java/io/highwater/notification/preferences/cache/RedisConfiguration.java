package io.highwater.notification.preferences.cache;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.micrometer.tagged.TaggedCircuitBreakerMetrics;
import io.highwater.notification.preferences.DefaultContacts;
import io.highwater.notification.preferences.PreferenceCache;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.core.StringRedisTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Configures the cache and its circuit breaker `preference-cache`, whose state is logged and exported as metrics.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({CacheSettings.class, DefaultContacts.class})
class RedisConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(RedisConfiguration.class);

    /// Makes commands fail at once while Redis is down, instead of queueing until it reconnects.
    @Bean
    LettuceClientOptionsBuilderCustomizer failFast() {
        return options -> options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    }

    @Bean
    PreferenceCache preferenceCache(
            StringRedisTemplate redis, JsonMapper json, CacheSettings settings, MeterRegistry meters) {
        var registry = CircuitBreakerRegistry.of(config(settings));
        TaggedCircuitBreakerMetrics.ofCircuitBreakerRegistry(registry).bindTo(meters);
        var circuitBreaker = registry.circuitBreaker("preference-cache");
        circuitBreaker.getEventPublisher().onStateTransition(event -> log(event.getStateTransition()));
        return new RedisPreferenceCache(redis, json, circuitBreaker, settings);
    }

    private static CircuitBreakerConfig config(CacheSettings settings) {
        return CircuitBreakerConfig.custom()
                .slidingWindowSize(10)
                .minimumNumberOfCalls(4)
                .failureRateThreshold(50)
                .slowCallDurationThreshold(settings.slow())
                .slowCallRateThreshold(80)
                .permittedNumberOfCallsInHalfOpenState(2)
                .waitDurationInOpenState(settings.openFor())
                .build();
    }

    /// Logs only opening and closing. Without Redis, half-open transitions would be logged for every order.
    private static void log(CircuitBreaker.StateTransition transition) {
        if (transition.getFromState() == CircuitBreaker.State.CLOSED) {
            LOG.atWarn()
                    .addKeyValue("transition", transition)
                    .log("circuit breaker of the preference cache is open: preferences come from PostgreSQL until Redis"
                            + " answers");
        } else if (transition.getToState() == CircuitBreaker.State.CLOSED) {
            LOG.atInfo()
                    .addKeyValue("transition", transition)
                    .log("circuit breaker of the preference cache is closed: Redis answers");
        }
    }
}
