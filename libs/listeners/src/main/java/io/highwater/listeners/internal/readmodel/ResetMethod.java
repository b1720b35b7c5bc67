package io.highwater.listeners.internal.readmodel;

import io.highwater.listeners.internal.transaction.HandlerTransactionResolver;
import io.highwater.outbox.consume.ResetHandler;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/// A method with [ResetHandler], on its bean.
///
/// @param groupId the group that the annotation names; empty if it names none
record ResetMethod(Object bean, Method method, String groupId) implements Runnable {
    /// @throws SetupException if such a method has parameters, or cannot be called through the bean's proxy
    static List<ResetMethod> of(Object bean, UnaryOperator<String> placeholders) {
        var annotated = MethodIntrospector.selectMethods(
                AopUtils.getTargetClass(bean), (MethodIntrospector.MetadataLookup<ResetHandler>)
                        method -> AnnotatedElementUtils.findMergedAnnotation(method, ResetHandler.class));
        return annotated.entrySet().stream()
                .map(each -> new ResetMethod(
                        bean,
                        invocable(bean, each.getKey()),
                        placeholders.apply(each.getValue().groupId())))
                .sorted(Comparator.comparing(ResetMethod::toString))
                .toList();
    }

    private static Method invocable(Object bean, Method method) {
        if (method.getParameterCount() > 0
                || HandlerTransactionResolver.isAsync(method, AopUtils.getTargetClass(bean))) {
            throw new SetupException(
                    "The @ResetHandler %s must take no parameters, and must not be @Async.".formatted(nameOf(method)));
        }
        try {
            var invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
            ReflectionUtils.makeAccessible(invocable);
            return invocable;
        } catch (IllegalStateException e) {
            throw new SetupException(
                    "The @ResetHandler %s cannot be called: %s".formatted(nameOf(method), e.getMessage()), e);
        }
    }

    @Override
    public void run() {
        ReflectionUtils.invokeMethod(method, bean);
    }

    @Override
    public String toString() {
        return nameOf(method);
    }

    private static String nameOf(Method method) {
        return "%s.%s".formatted(method.getDeclaringClass().getSimpleName(), method.getName());
    }
}
