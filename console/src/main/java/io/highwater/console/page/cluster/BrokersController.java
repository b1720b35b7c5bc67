package io.highwater.console.page.cluster;

import io.highwater.console.kafka.Brokers;
import io.highwater.console.kafka.Configurations;
import io.highwater.console.reading.Readings;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows the brokers and their settings.
@Controller
final class BrokersController {
    private final Brokers brokers;
    private final Configurations configurations;
    private final Readings readings;

    BrokersController(Brokers brokers, Configurations configurations, Readings readings) {
        this.brokers = brokers;
        this.configurations = configurations;
        this.readings = readings;
    }

    @GetMapping("/cluster")
    ModelAndView list() {
        return new ModelAndView(
                "cluster/brokers/list",
                Map.of(
                        "cluster",
                        readings.start(brokers::describe, "cluster"),
                        "controller",
                        readings.start(brokers::controller, "controller")));
    }

    @GetMapping("/cluster/brokers/{id}")
    ModelAndView show(@PathVariable int id, @RequestParam(defaultValue = "") String q) {
        var settings = readings.start(() -> configurations.ofBroker(id, q.strip()), "broker settings", id, q)
                .required();
        return new ModelAndView("cluster/brokers/broker", Map.of("id", id, "q", q, "settings", settings));
    }
}
