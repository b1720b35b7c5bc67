package io.highwater.notification;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.modulith.core.ApplicationModules;

@Tag("full")
class ModularityTest {
    @Test
    void modulesHaveNoCyclesAndNoSecretEntrances() {
        ApplicationModules.of(NotificationServiceApplication.class).verify();
    }
}
