package io.highwater.runner;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DeploymentFilesTest {
    @Test
    void theBuildComposeKubernetesAndPrometheusHaveEveryServiceOfTheList() throws IOException {
        new DeploymentFiles(Path.of("..")).assertInStep();
    }
}
