package io.highwater.console.web;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Serves the same health URLs as the services. Always `UP`, because the console is needed most when they are down.
@RestController
final class HealthController {
    @GetMapping(
            path = {"/actuator/health", "/actuator/health/readiness", "/actuator/health/liveness"},
            produces = "application/json")
    String health() {
        return "{\"status\":\"UP\"}";
    }
}
