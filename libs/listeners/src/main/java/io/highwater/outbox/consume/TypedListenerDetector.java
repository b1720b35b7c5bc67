package io.highwater.outbox.consume;

import static org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor.DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME;

import io.highwater.outbox.consume.internal.endpoint.ApplicationConverters;
import io.highwater.outbox.consume.internal.endpoint.ListenerDeclaration;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.expression.StandardBeanExpressionResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.util.ReflectionUtils;

/// Assigns the [RoutingContainerFactory] to each `@KafkaListener` that accepts messages and names no container factory.
/// All other listeners keep the application's factory.
final class TypedListenerDetector implements KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer {
    private static final String FACTORY = "containerFactory";

    private final ConfigurableListableBeanFactory beans;
    /// Listeners that accept messages but name a factory. Their factories are checked once all beans exist.
    private final List<ListenerDeclaration> others = new CopyOnWriteArrayList<>();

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
        if (annotation.containerFactory().isEmpty()) {
            attributes.put(FACTORY, RoutingContainerFactory.NAME);
        } else {
            others.add(listener);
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
        return Stream.concat(
                Stream.of(declaring), names.flatMap(name -> Stream.ofNullable(beans.getType(name, false))));
    }

    /// Returns the bean names of the application's container factories, without the library's.
    private List<String> factoryNames() {
        return Stream.of(beans.getBeanNamesForType(KafkaListenerContainerFactory.class, true, false))
                .filter(name -> !name.equals(MessageListenerContainerFactory.NAME)
                        && !name.equals(RoutingContainerFactory.NAME))
                .toList();
    }

    /// Logs a warning for each listener that accepts messages but has no inbox.
    ///
    /// @throws SetupException if a listener would drop every message, or its `@RecordMapping` would be ignored
    void checkOthers() {
        var converters = new ApplicationConverters(beans);
        for (var listener : others) {
            var factories = factoriesOf(listener);
            if (factories.isEmpty() || factories.stream().anyMatch(MessageListenerContainerFactory.class::isInstance)) {
                continue;
            }
            if (listener.mapping().isPresent()) {
                throw new SetupException(("The listener %s has a @RecordMapping, which its container factory does not"
                                + " apply: remove its containerFactory.")
                        .formatted(listener));
            }
            if (factories.stream().noneMatch(factory -> converters.mayConvert(listener, factory))) {
                throw new SetupException(("The listener %s would drop every message, because its container factory"
                                + " cannot decode them: set containerFactory = \"%s\".")
                        .formatted(listener, MessageListenerContainerFactory.NAME));
            }
            ApplicationConverters.warnOfMissingInbox(listener);
        }
    }

    /// Returns the factories that the listener may use; none if the expression refers to its bean, unknown here.
    private List<KafkaListenerContainerFactory<?>> factoriesOf(ListenerDeclaration listener) {
        var annotation = listener.annotations().getFirst();
        if (annotation.containerFactory().contains(annotation.beanRef())) {
            return List.of();
        }
        var named = new StandardBeanExpressionResolver(beans.getBeanClassLoader())
                .evaluate(
                        beans.resolveEmbeddedValue(annotation.containerFactory()),
                        new BeanExpressionContext(beans, null));
        var resolved = named instanceof String name && !name.isBlank() ? beans.getBean(name) : named;
        return resolved instanceof KafkaListenerContainerFactory<?> factory ? List.of(factory) : defaultFactories();
    }

    private List<KafkaListenerContainerFactory<?>> defaultFactories() {
        return Stream.concat(Stream.of(DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME), factoryNames().stream())
                .<KafkaListenerContainerFactory<?>>map(name -> beans.getBean(name, KafkaListenerContainerFactory.class))
                .toList();
    }
}
