package io.highwater.listeners.internal.endpoint;

import io.highwater.outbox.consume.annotation.RecordMapping;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.config.MultiMethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.KafkaNull;
import org.springframework.util.StringUtils;

/// The methods and annotations of one listener. An endpoint has no getters for some annotation attributes, so they are
/// read from the annotation again.
///
/// @param filter the listener's own filter; null if it has none, or if there is no endpoint yet
/// @param annotations none for a programmatically registered endpoint, and several if they are repeated
/// @param isComplete whether the annotations hold all attributes. An application's `AnnotationEnhancer` may add some
public record ListenerDeclaration(
        @Nullable RecordFilterStrategy<?, ?> filter,
        List<ListenerMethod> methods,
        List<KafkaListener> annotations,
        boolean isComplete) {

    /// Reads an endpoint's declaration. Must be called before a container factory adds its own filter to it.
    public static ListenerDeclaration of(MethodKafkaListenerEndpoint<?, ?> endpoint, ListableBeanFactory beans) {
        var type = AopUtils.getTargetClass(endpoint.getBean());
        var handlers = endpoint instanceof MultiMethodKafkaListenerEndpoint<?, ?> multi ? multi.getMethods() : null;
        var mayBeBatch = !Boolean.FALSE.equals(endpoint.getBatchListener());
        var methods = (handlers == null ? List.of(endpoint.getMethod()) : handlers)
                .stream()
                        .map(method -> new ListenerMethod(method, type, mayBeBatch))
                        .toList();
        var annotations = AnnotatedElementUtils.findMergedRepeatableAnnotations(
                handlers == null ? methods.getFirst().implementation() : type, KafkaListener.class);
        // One of the enhancers is the library's.
        var isEnhanced = beans.getBeanNamesForType(AnnotationEnhancer.class, false, false).length > 1;
        return new ListenerDeclaration(
                filterOf(endpoint), methods, List.copyOf(annotations), !annotations.isEmpty() && !isEnhanced);
    }

    /// Reads the filter by reflection: its getter is protected, and repeated or enhanced annotations are ambiguous.
    private static @Nullable RecordFilterStrategy<?, ?> filterOf(MethodKafkaListenerEndpoint<?, ?> endpoint) {
        return (RecordFilterStrategy<?, ?>) new DirectFieldAccessor(endpoint).getPropertyValue("recordFilterStrategy");
    }

    /// Whether a method takes messages, or has a `@RecordMapping`.
    public boolean isTyped() {
        return any(method -> method.mapping().isPresent() || method.mentionsMessages());
    }

    public boolean any(Predicate<ListenerMethod> condition) {
        return methods.stream().anyMatch(condition);
    }

    public boolean sets(Function<KafkaListener, String> attribute) {
        return annotations.stream().map(attribute).anyMatch(StringUtils::hasText);
    }

    /// Returns the method that spring-kafka calls for a payload.
    public ListenerMethod methodFor(Object payload) {
        return methods.size() == 1
                ? methods.getFirst()
                : Stream.concat(
                                methods.stream().filter(method -> !method.isDefault() && method.accepts(payload)),
                                methods.stream().filter(ListenerMethod::isDefault))
                        .findFirst()
                        .orElse(methods.getFirst());
    }

    /// Returns the listener's mapping, or empty if it reads only CloudEvents.
    public Optional<RecordMapping> mapping() {
        return methods.stream().flatMap(method -> method.mapping().stream()).findFirst();
    }

    /// Returns the method that accepts records without a value. Among `@KafkaHandler` methods, spring-kafka chooses
    /// it by the class `KafkaNull`.
    public Optional<ListenerMethod> methodForNull() {
        return Optional.of(methodFor(KafkaNull.INSTANCE))
                .filter(ListenerMethod::takesNull)
                .filter(method -> !method.has(KafkaHandler.class) || method.accepts(KafkaNull.INSTANCE));
    }

    /// Names the first method that accepts messages.
    @Override
    public String toString() {
        return methods.stream()
                .filter(ListenerMethod::mentionsMessages)
                .findFirst()
                .map(ListenerMethod::toString)
                .orElseGet(methods::toString);
    }
}
