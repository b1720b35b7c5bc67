package io.highwater.testkit;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// The JUnit extension that implements [HighwaterTest].
final class HighwaterExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(HighwaterExtension.class);
    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    @Override
    public void beforeAll(ExtensionContext context) throws ClassNotFoundException {
        // Resolving a broker parameter of the constructor starts Spring's context before the test class is initialized.
        // Its static initializer must run first, because it may start the database.
        var test = context.getRequiredTestClass();
        Class.forName(test.getName(), true, test.getClassLoader());

        var declaring = declaring(context);
        if (!isSpringTest(context) && annotation(declaring).relay()) {
            throw new ExtensionConfigurationException("@HighwaterTest(relay = true) needs a Spring test."
                    + " Without Spring, call startRelay on the EmbeddedBroker.");
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        broker(context).reset();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var broker = broker(context);
        broker.faults().heal();
        // The next test may have another broker, and the same database.
        broker.relays().forEach(relay -> relay.scheduledMessages().rewind());
    }

    /// Leaves parameters with `@Autowired` to Spring's extension.
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == EmbeddedBroker.class
                && !(isSpringTest(context) && new SpringExtension().supportsParameter(parameter, context));
    }

    @Override
    public EmbeddedBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return broker(context);
    }

    private static EmbeddedBroker broker(ExtensionContext context) {
        if (isSpringTest(context)) {
            return SpringExtension.getApplicationContext(context).getBean(EmbeddedBroker.class);
        }
        var declaring = declaring(context);
        var store = declaring.getStore(NAMESPACE);
        var broker = store.get(declaring.getRequiredTestClass(), EmbeddedBroker.class);
        if (broker == null) {
            broker = EmbeddedBroker.start(annotation(declaring));
            store.put(declaring.getRequiredTestClass(), broker);
        }
        return broker;
    }

    /// Returns the context of the annotated class, which may be an enclosing class of the test.
    private static ExtensionContext declaring(ExtensionContext context) {
        var isDeclaring = context.getTestMethod().isEmpty()
                && AnnotationSupport.isAnnotated(context.getRequiredTestClass(), HighwaterTest.class);
        return isDeclaring ? context : declaring(context.getParent().orElseThrow());
    }

    private static HighwaterTest annotation(ExtensionContext declaring) {
        return AnnotationSupport.findAnnotation(declaring.getRequiredTestClass(), HighwaterTest.class)
                .orElseThrow();
    }

    /// Detects `SpringExtension` by name, because Spring may be missing from the class path.
    private static boolean isSpringTest(ExtensionContext context) {
        for (var extendWith : AnnotationSupport.findRepeatableAnnotations(context.getTestClass(), ExtendWith.class)) {
            for (var extension : extendWith.value()) {
                if (extension.getName().equals(SPRING_EXTENSION)) {
                    return true;
                }
            }
        }
        return context.getParent().map(HighwaterExtension::isSpringTest).orElse(false);
    }
}
