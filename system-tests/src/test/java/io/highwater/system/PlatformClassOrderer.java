package io.highwater.system;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/// Orders the tests so that the shared platform restarts once, and later platforms start from its class archives.
final class PlatformClassOrderer implements ClassOrderer {
    /// Placeholder for all unlisted classes. They run on the initial platform: with Connect, and not secured.
    private static final Class<?> OTHERS = Object.class;

    private static final List<Class<?>> ORDER = List.of(
            // These need no platform.
            AlertRulesIT.class,
            ImagesIT.class,
            OTHERS,
            // These need the secured platform.
            HostileRequestsIT.class,
            ConsoleIT.class,
            ChaosIT.class,
            ClassArchiveIT.class,
            BrokenLinksIT.class,
            // Earlier, cold JVMs would fall behind its orders, and ChaosIT would end the JVMs that it has warmed up.
            CheckoutBudgetIT.class,
            BackupIT.class,
            AccessIT.class,
            // These replace the shared platform with their own.
            DefaultPlatformIT.class,
            LightPlatformIT.class,
            InstancesIT.class,
            WithoutTheShopIT.class,
            TenantTrials.class);

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparingInt(PlatformClassOrderer::position)
                        .thenComparing(ClassDescriptor::getDisplayName, Comparator.reverseOrder()));
    }

    private static int position(ClassDescriptor test) {
        return ORDER.indexOf(ORDER.contains(test.getTestClass()) ? test.getTestClass() : OTHERS);
    }
}
