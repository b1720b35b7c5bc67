package io.highwater.outbox.boot;

import io.highwater.contracts.Externalized;
import io.highwater.outbox.Outbox;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.expression.Expression;
import org.springframework.expression.ExpressionParser;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.function.SingletonSupplier;

/// Appends the application's [Externalized] events to the outbox. Exceptions propagate to the event's publisher.
///
/// Thread-safety: any thread.
final class EventExternalizer implements ApplicationListener<ApplicationEvent>, Ordered {
    private final Supplier<Outbox> outbox;
    private final Environment environment;
    private final ExpressionParser parser = new SpelExpressionParser();
    private final Map<String, Expression> keys = new ConcurrentHashMap<>();

    /// @param outbox resolved lazily, because other events occur before the database is set up
    EventExternalizer(Supplier<Outbox> outbox, Environment environment) {
        this.outbox = SingletonSupplier.of(outbox);
        this.environment = environment;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent published) {
        var event = published instanceof PayloadApplicationEvent<?> wrapped ? wrapped.getPayload() : published;
        var route = AnnotationUtils.findAnnotation(event.getClass(), Externalized.class);
        if (route != null) {
            var topic = environment.resolveRequiredPlaceholders(route.topic());
            outbox.get().append(topic, route.key().isEmpty() ? topic : keyOf(event, route.key()), event);
        }
    }

    private String keyOf(Object event, String expression) {
        var key = keys.computeIfAbsent(expression, parser::parseExpression).getValue(event);
        if (key == null) {
            throw new IllegalArgumentException("the key '%s' of %s is null"
                    .formatted(expression, event.getClass().getName()));
        }
        return key.toString();
    }

    /// Returns false, because another thread would not share the publisher's transaction.
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /// Runs first, so that an event is appended before any events that its other listeners publish.
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
