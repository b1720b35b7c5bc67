package io.highwater.testkit.internal.contracts;

import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.MessageTypes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/// Finds message classes on the class path.
public final class MessageScanner extends ClassPathScanningCandidateComponentProvider {
    private MessageScanner() {
        super(false);
        addIncludeFilter((_, _) -> true);
    }

    /// Returns the message classes of a package and its subpackages.
    public static List<Class<?>> scan(String basePackage) {
        return new MessageScanner()
                .findCandidateComponents(basePackage).stream()
                        .<Class<?>>map(found ->
                                ClassUtils.resolveClassName(Objects.requireNonNull(found.getBeanClassName()), null))
                        .filter(type -> MessageTypes.of(type).isPresent())
                        .toList();
    }

    /// Returns the topic that the class names itself, unless that depends on a setting.
    public static Optional<String> topicOf(Class<?> message) {
        return Optional.ofNullable(AnnotationUtils.findAnnotation(message, Externalized.class))
                .map(Externalized::topic)
                .filter(topic -> !topic.contains("${"));
    }

    /// An abstract type is a message only if it names a type itself, and does not just pass `@Externalized` on.
    @Override
    protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
        return definition.getMetadata().isConcrete()
                || definition.getMetadata().hasAnnotation(MessageType.class.getName());
    }
}
