package io.highwater.console.page.map;

import io.highwater.console.access.Operator;
import io.highwater.console.chain.Chains;
import io.highwater.console.deadletter.DeadLetters;
import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.Observation;
import io.highwater.console.flow.Observer;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaLists;
import java.time.Instant;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.ModelAndView;

/// Serves the home page: the map of the platform and its latest activity.
@Controller
final class MapController {
    private static final int LATEST = 5;

    private final Observer observer;
    private final SagaLists sagas;
    private final Chains chains;
    private final DeadLetters letters;
    private final Readings readings;
    private final String callerOfProviders;

    MapController(
            Observer observer,
            SagaLists sagas,
            Chains chains,
            DeadLetters letters,
            Readings readings,
            Optional<Providers> providers) {
        this.observer = observer;
        this.sagas = sagas;
        this.chains = chains;
        this.letters = letters;
        this.readings = readings;
        this.callerOfProviders = providers.map(Providers::service).orElse("");
    }

    @GetMapping("/")
    ModelAndView show(Operator operator) {
        var page = new ModelAndView("map/map")
                .addObject("sagas", sagas.latest(operator, LATEST))
                .addObject("chains", readings.latest(() -> chains.latest(LATEST), "latest chains"))
                .addObject("letters", readings.latest(letters::all, "dead letters"));
        Observation seen = observer.observe(operator);
        Diagnosis diagnosis = observer.diagnose(seen);
        var stations = new MapNodeFactory(seen, diagnosis, observer.rates(), Instant.now());
        return page.addObject("diagnosis", diagnosis).addObject("drawing", MapLayout.of(stations, callerOfProviders));
    }

    /// Returns the map's diagnosis as JSON.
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
