package io.highwater.notification.channel.resilience;

import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.micrometer.tagged.TaggedBulkheadMetrics;
import io.github.resilience4j.micrometer.tagged.TaggedCircuitBreakerMetrics;
import io.github.resilience4j.micrometer.tagged.TaggedRateLimiterMetrics;
import io.github.resilience4j.micrometer.tagged.TaggedTimeLimiterMetrics;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.channel.ProviderGateway.Call;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Gives each channel its own [ResilientProvider], so that a failing provider does not affect the others. Their states
/// are published as resilience4j metrics, tagged with the channel.
@Component
class ResilientProviderGateway implements ProviderGateway, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResilientProviderGateway.class);
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    private final ExecutorService callers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("provider-call-", 0).factory());
    private final Map<Channel, ResilientProvider> providers = new EnumMap<>(Channel.class);
    private final CircuitBreakerRegistry circuitBreakers;
    private final RateLimiterRegistry rateLimiters;
    private final BulkheadRegistry bulkheads;
    private final TimeLimiterRegistry timeLimiters;
    private final Duration timeLimit;

    ResilientProviderGateway(List<Provider> providers, ResilienceSettings settings, MeterRegistry meters) {
        circuitBreakers = CircuitBreakerRegistry.of(circuitBreaker(settings));
        rateLimiters = RateLimiterRegistry.ofDefaults();
        bulkheads = BulkheadRegistry.of(bulkhead(settings));
        timeLimit = settings.timeLimit();
        timeLimiters = TimeLimiterRegistry.of(timeLimiter(timeLimit));
        TaggedCircuitBreakerMetrics.ofCircuitBreakerRegistry(circuitBreakers).bindTo(meters);
        TaggedRateLimiterMetrics.ofRateLimiterRegistry(rateLimiters).bindTo(meters);
        TaggedBulkheadMetrics.ofBulkheadRegistry(bulkheads).bindTo(meters);
        TaggedTimeLimiterMetrics.ofTimeLimiterRegistry(timeLimiters).bindTo(meters);
        providers.forEach(provider -> this.providers.put(provider.channel(), guard(provider, settings)));
        this.providers.forEach((channel, provider) -> Gauge.builder(
                        "notification.provider.failing", provider, guarded -> guarded.isFailing() ? 1 : 0)
                .description("1 from the opening of a provider's circuit until a call succeeds")
                .tag("channel", channel.name())
                .register(meters));
    }

    @Override
    public int capacity(Channel channel) {
        return of(channel).capacity();
    }

    @Override
    public Call send(Channel channel, OutboundMessage message, boolean inDoubt) {
        return of(channel).send(message, inDoubt);
    }

    @Override
    public Call lookUp(Channel channel, OutboundMessage message) {
        return of(channel).lookUp(message);
    }

    @Override
    public Optional<String> validationError(Channel channel, String address) {
        return of(channel).validationError(address);
    }

    @Override
    public Duration settledAfter(Channel channel) {
        return of(channel).settledAfter();
    }

    @Override
    public Duration timeLimit(Channel channel) {
        return of(channel).timeLimit();
    }

    /// Returns the resilience state of each channel's provider.
    Map<Channel, ResilientProvider.Guards> guards() {
        var guards = new EnumMap<Channel, ResilientProvider.Guards>(Channel.class);
        providers.forEach((channel, provider) -> guards.put(channel, provider.guards()));
        return guards;
    }

    CircuitBreakerRegistry circuitBreakers() {
        return circuitBreakers;
    }

    @Override
    public void close() {
        callers.shutdownNow();
    }

    private ResilientProvider of(Channel channel) {
        var provider = providers.get(channel);
        if (provider == null) {
            throw new IllegalStateException("no provider for " + channel);
        }
        return provider;
    }

    private ResilientProvider guard(Provider provider, ResilienceSettings settings) {
        var name = provider.channel().name().toLowerCase(Locale.ROOT);
        var circuitBreaker = circuitBreakers.circuitBreaker(name);
        circuitBreaker.getEventPublisher().onStateTransition(event -> log(name, event.getStateTransition()));
        return new ResilientProvider(
                provider,
                bulkheads.bulkhead(name),
                rateLimiters.rateLimiter(name, rateLimiter(settings.callsPerSecondOf(provider))),
                circuitBreaker,
                timeLimiters.timeLimiter(name, timeLimiter(longer(provider.longestCall(), timeLimit))),
                callers);
    }

    private static void log(String channel, CircuitBreaker.StateTransition transition) {
        if (transition == CircuitBreaker.StateTransition.CLOSED_TO_OPEN) {
            LOG.warn("the {} provider fails: its circuit breaker is open, and its messages wait", channel);
        } else if (transition == CircuitBreaker.StateTransition.HALF_OPEN_TO_CLOSED) {
            LOG.info("the {} provider works again: its circuit breaker is closed", channel);
        }
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static TimeLimiterConfig timeLimiter(Duration limit) {
        return TimeLimiterConfig.custom().timeoutDuration(limit).build();
    }

    private static CircuitBreakerConfig circuitBreaker(ResilienceSettings settings) {
        return CircuitBreakerConfig.custom()
                .failureRateThreshold(settings.failureRatePercent())
                .minimumNumberOfCalls(settings.minimumCalls())
                .slidingWindowSize(2 * settings.minimumCalls())
                .permittedNumberOfCallsInHalfOpenState(3)
                .waitDurationInOpenState(settings.openFor())
                .automaticTransitionFromOpenToHalfOpenEnabled(true)
                .recordResult(ResilientProvider::isProvidersFault)
                .build();
    }

    private static RateLimiterConfig rateLimiter(int callsPerSecond) {
        return RateLimiterConfig.custom()
                .limitRefreshPeriod(A_SECOND)
                .limitForPeriod(callsPerSecond)
                .timeoutDuration(A_SECOND)
                .build();
    }

    private static BulkheadConfig bulkhead(ResilienceSettings settings) {
        return BulkheadConfig.custom()
                .maxConcurrentCalls(settings.concurrentCalls())
                .maxWaitDuration(A_SECOND)
                .build();
    }
}
