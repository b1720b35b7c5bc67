package io.highwater.outbox.consume;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/// Sends each `@KafkaListener` that takes messages to the [MessageListenerContainerFactory], unless it names a factory
/// itself. All other listeners stay with the application's factory.
final class TypedListenerDetector implements KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer {
    private static final String FACTORY = "containerFactory";

    @Override
    public Map<String, Object> apply(Map<String, Object> attributes, AnnotatedElement listener) {
        if ("".equals(attributes.get(FACTORY))
                && !TypedRoutes.of(methodsOf(listener)).isEmpty()) {
            attributes.put(FACTORY, MessageListenerContainerFactory.NAME);
        }
        return attributes;
    }

    private static Set<Method> methodsOf(AnnotatedElement listener) {
        return switch (listener) {
            case Method method -> Set.of(method);
            case Class<?> type ->
                MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                        method -> AnnotationUtils.findAnnotation(method, KafkaHandler.class) != null);
            default -> Set.of();
        };
    }
}
