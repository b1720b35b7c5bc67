package io.highwater.console.page.map;

import io.highwater.console.access.Operator;
import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.Observation;
import io.highwater.console.flow.Observer;
import java.time.Instant;
import java.util.Map;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.ModelAndView;

/// The map of the platform.
@Controller
final class MapController {
    private final Observer observer;

    MapController(Observer observer) {
        this.observer = observer;
    }

    /// With one of these parameters, the path is the search for orders.
    @GetMapping(
            path = "/",
            params = {"!q", "!cursor"})
    ModelAndView show(Operator operator) {
        Observation seen = observer.observe(operator);
        Diagnosis diagnosis = observer.diagnose(seen);
        var stations = new MapNodeFactory(seen, diagnosis, observer.rates(), Instant.now());
        return new ModelAndView("map/map", Map.of("diagnosis", diagnosis, "drawing", MapLayout.of(stations)));
    }

    /// The diagnosis of the map, for programs.
    @GetMapping(path = "/diagnosis", produces = MediaType.APPLICATION_JSON_VALUE)
    @ResponseBody
    Report report(Operator operator) {
        Diagnosis diagnosis = observer.diagnose(operator);
        return new Report(
                diagnosis.stops().stream()
                        .map(stop -> new Report.Cause(stop.kind(), stop.name(), stop.title(), stop.cause()))
                        .toList(),
                diagnosis.gaps(),
                diagnosis.refusing(),
                diagnosis.losses());
    }
}
