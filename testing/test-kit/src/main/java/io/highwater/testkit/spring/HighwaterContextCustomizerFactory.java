package io.highwater.testkit.spring;

import io.highwater.testkit.HighwaterTest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Creates a context customizer for test classes with [HighwaterTest], and ignores all others.
final class HighwaterContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        var test = TestContextAnnotationUtils.findMergedAnnotation(testClass, HighwaterTest.class);
        return test == null ? null : new HighwaterContextCustomizer(test);
    }
}
