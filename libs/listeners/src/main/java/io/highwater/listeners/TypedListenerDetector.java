package io.highwater.listeners;

import io.highwater.listeners.internal.decode.TypedRoutes;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/// Assigns the [RoutingContainerFactory] to each `@KafkaListener` that accepts messages and names no container factory.
/// One that names a factory of the application has no inbox, so it must say [EveryDelivery].
final class TypedListenerDetector implements KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer {
    private static final String FACTORY = "containerFactory";

    private final ConfigurableListableBeanFactory beans;

    TypedListenerDetector(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Map<String, Object> apply(Map<String, Object> attributes, AnnotatedElement element) {
        var annotation = AnnotationUtils.synthesizeAnnotation(attributes, KafkaListener.class, null);
        var listener = new ListenerDeclaration(null, methodsOf(element), List.of(annotation), true);
        if (!listener.isTyped()) {
            return attributes;
        }
        var named = String.valueOf(beans.resolveEmbeddedValue(annotation.containerFactory()));
        if (named.isBlank() || named.contains(MessageListenerContainerFactory.NAME)) {
            attributes.put(FACTORY, RoutingContainerFactory.NAME);
        } else if (listener.mapping().isPresent()) {
            throw new SetupException(("The listener %s has a @RecordMapping, which its container factory does not"
                            + " apply: remove its containerFactory.")
                    .formatted(listener));
        } else if (listener.any(method -> method.mentionsMessages() && TypedRoutes.isOnce(method))) {
            throw new SetupException(("The listener %s names a containerFactory, so it would have no inbox: remove"
                            + " that. If the factory decodes its messages and duplicates do no harm, add @EveryDelivery.")
                    .formatted(listener));
        }
        return attributes;
    }

    private List<ListenerMethod> methodsOf(AnnotatedElement element) {
        return switch (element) {
            case Method method ->
                beanTypesOf(method)
                        .map(type -> new ListenerMethod(method, type))
                        .toList();
            case Class<?> type ->
                MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                                method -> AnnotationUtils.findAnnotation(method, KafkaHandler.class) != null)
                        .stream()
                        .map(method -> new ListenerMethod(method, type))
                        .toList();
            default -> List.of();
        };
    }

    /// Returns all bean classes that may own the method, because Spring does not pass the bean. Only the bean's
    /// class has the type arguments of a generic method, or the `@RecordMapping` of an inherited one.
    private Stream<Class<?>> beanTypesOf(Method method) {
        var declaring = method.getDeclaringClass();
        var names = Stream.of(beans.getBeanNamesForType(declaring, true, false));
        var types = names.<Class<?>>flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .toList();
        return types.isEmpty() ? Stream.of(declaring) : types.stream();
    }
}
