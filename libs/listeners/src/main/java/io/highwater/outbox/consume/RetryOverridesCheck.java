package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.core.env.Environment;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Names the retry settings of single listeners that would have no effect.
record RetryOverridesCheck(RetryPolicies policies, Environment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(RetryOverridesCheck.class);
    private static final String PREFIX = "highwater.listener.overrides";

    /// Refuses an unknown setting. An unknown listener is only a warning, because it may be switched off, or be
    /// registered later.
    void run(Stream<MessageListenerContainer> containers) {
        Binder.get(environment)
                .bind(
                        PREFIX,
                        Bindable.mapOf(String.class, RetrySettings.class),
                        new NoUnboundElementsBindHandler(BindHandler.DEFAULT));
        var unused = new TreeSet<>(policies.overrides().keySet());
        containers
                .filter(this::followsPolicies)
                .forEach(container -> policies.overrideOf(container).ifPresent(unused::remove));
        unused.forEach(name -> LOG.warn(
                "{}.{} is not used: no listener with the library's error handler has this id or group.", PREFIX, name));
    }

    private boolean followsPolicies(MessageListenerContainer container) {
        return container instanceof AbstractMessageListenerContainer<?, ?> it
                && it.getCommonErrorHandler() instanceof RetainingErrorHandler errors
                && errors.follows(policies);
    }
}
