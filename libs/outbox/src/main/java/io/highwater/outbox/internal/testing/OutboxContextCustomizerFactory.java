package io.highwater.outbox.internal.testing;

import io.highwater.outbox.RecordingOutbox;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/// Adds the [TestContextMarker] to each Spring test context, and makes a [RecordingOutbox] injectable.
final class OutboxContextCustomizerFactory implements ContextCustomizerFactory {
    private static final String OUTBOX = "highwaterOutbox";

    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return new Marking();
    }

    /// A customizer whose instances are all equal, so that tests still share cached contexts.
    private record Marking() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            var beans = context.getBeanFactory();
            beans.registerSingleton("highwaterTestContextMarker", new TestContextMarker());
            beans.registerResolvableDependency(RecordingOutbox.class, (ObjectFactory<?>) () -> unseenOutbox(beans));
        }

        /// Creates the outbox bean: it is declared as an `Outbox`, so Spring matches it by its class only once
        /// it exists. Spring ignores a result of another class.
        private static Object unseenOutbox(ListableBeanFactory beans) {
            return beans.getBeanNamesForType(RecordingOutbox.class).length == 0 && beans.containsBeanDefinition(OUTBOX)
                    ? beans.getBean(OUTBOX)
                    : Optional.empty();
        }
    }
}
