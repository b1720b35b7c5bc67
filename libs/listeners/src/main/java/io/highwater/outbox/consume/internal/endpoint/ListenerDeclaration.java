package io.highwater.outbox.consume.internal.endpoint;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.expression.StandardBeanExpressionResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor.AnnotationEnhancer;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.config.MultiMethodKafkaListenerEndpoint;
import org.springframework.util.StringUtils;

/// What an application has written for one listener. An endpoint has no getters for some attributes of its
/// annotation, so they are read from the annotation again.
///
/// @param bean        null while it is not known
/// @param annotations none for an endpoint that is registered by code, and several if they are repeated
/// @param isComplete  whether they have all its attributes. An `AnnotationEnhancer` of the application may add some
public record ListenerDeclaration(
        @Nullable Object bean, List<ListenerMethod> methods, List<KafkaListener> annotations, boolean isComplete) {

    public static ListenerDeclaration of(MethodKafkaListenerEndpoint<?, ?> endpoint, ListableBeanFactory beans) {
        var bean = endpoint.getBean();
        var type = AopUtils.getTargetClass(bean);
        var handlers = endpoint instanceof MultiMethodKafkaListenerEndpoint<?, ?> multi ? multi.getMethods() : null;
        var methods = (handlers == null ? List.of(endpoint.getMethod()) : handlers)
                .stream().map(method -> new ListenerMethod(method, type)).toList();
        var annotations = AnnotatedElementUtils.findMergedRepeatableAnnotations(
                handlers == null ? methods.getFirst().implementation() : type, KafkaListener.class);
        // One of the enhancers is the library's.
        var isEnhanced = beans.getBeanNamesForType(AnnotationEnhancer.class, false, false).length > 1;
        return new ListenerDeclaration(bean, methods, List.copyOf(annotations), !annotations.isEmpty() && !isEnhanced);
    }

    public boolean any(Predicate<ListenerMethod> condition) {
        return methods.stream().anyMatch(condition);
    }

    public boolean sets(Function<KafkaListener, String> attribute) {
        return annotations.stream().map(attribute).anyMatch(StringUtils::hasText);
    }

    /// The method that spring-kafka calls for a payload.
    public ListenerMethod methodFor(Object payload) {
        return methods.size() == 1
                ? methods.getFirst()
                : Stream.concat(
                                methods.stream().filter(method -> !method.isDefault() && method.accepts(payload)),
                                methods.stream().filter(ListenerMethod::isDefault))
                        .findFirst()
                        .orElse(methods.getFirst());
    }

    /// What an attribute refers to, by a bean's name or by an expression.
    ///
    /// @return empty if it is not set, or if repeated annotations differ in it
    public <T> Optional<Reference<T>> resolve(
            Function<KafkaListener, String> attribute, Class<T> kind, ConfigurableListableBeanFactory beans) {
        if (!sets(attribute) || annotations.stream().map(attribute).distinct().count() > 1) {
            return Optional.empty();
        }
        var value = evaluate(attribute.apply(annotations.getFirst()), beans);
        var instance = value instanceof String name && StringUtils.hasText(name) ? beans.getBean(name, kind) : value;
        return Optional.ofNullable(instance)
                .filter(kind::isInstance)
                .map(it -> new Reference<>(kind.cast(it), Reference.typeOf(it, kind, beans)));
    }

    private @Nullable Object evaluate(String attribute, ConfigurableListableBeanFactory beans) {
        var beanRef = annotations.getFirst().beanRef();
        var withListener = new BeanExpressionContext(beans, null) {
            @Override
            public boolean containsObject(String key) {
                return key.equals(beanRef) || super.containsObject(key);
            }

            @Override
            public @Nullable Object getObject(String key) {
                return key.equals(beanRef) ? bean : super.getObject(key);
            }
        };
        // The application's resolver caches by bean factory and scope, and would confuse this context with its own.
        return new StandardBeanExpressionResolver(beans.getBeanClassLoader())
                .evaluate(beans.resolveEmbeddedValue(attribute), withListener);
    }

    public record Reference<T>(T instance, ResolvableType type) {
        /// Only the definition of a bean has the type arguments of a lambda.
        public static ResolvableType typeOf(Object instance, Class<?> kind, ConfigurableListableBeanFactory beans) {
            return Stream.of(beans.getBeanNamesForType(kind, false, false))
                    .filter(name -> beans.containsBeanDefinition(name) && instance.equals(beans.getSingleton(name)))
                    .map(name -> beans.getMergedBeanDefinition(name)
                            .getResolvableType()
                            .as(kind))
                    .filter(ResolvableType::hasResolvableGenerics)
                    .findFirst()
                    .orElseGet(() -> ResolvableType.forClass(kind, AopUtils.getTargetClass(instance)));
        }
    }

    /// Names the first method that takes messages.
    @Override
    public String toString() {
        return methods.stream()
                .filter(ListenerMethod::mentionsMessages)
                .findFirst()
                .map(ListenerMethod::toString)
                .orElseGet(methods::toString);
    }
}
