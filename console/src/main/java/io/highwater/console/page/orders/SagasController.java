package io.highwater.console.page.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.flow.Observer;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.Saga;
import io.highwater.console.shop.SagaClient;
import io.highwater.console.web.Choice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// The sagas of every type.
@Controller
final class SagasController {
    private final SagaClient sagas;
    private final Observer observer;
    private final Readings readings;

    SagasController(SagaClient sagas, Observer observer, Readings readings) {
        this.sagas = sagas;
        this.observer = observer;
        this.readings = readings;
    }

    @GetMapping("/sagas/{id}")
    ModelAndView saga(Operator operator, @PathVariable UUID id) {
        var saga = readings.start(() -> sagas.get(operator, id), "saga", id).required();
        var stops = Optional.ofNullable(saga.content())
                .map(Saga::awaitedService)
                .map(service -> observer.diagnose(operator).ofStep(service))
                .orElse(List.of());
        return new ModelAndView("orders/saga", Map.of("id", id, "saga", saga, "stops", stops));
    }

    @GetMapping("/sagas/{id}/data")
    ModelAndView sagaData(Operator operator, @PathVariable UUID id) {
        return new ModelAndView(
                "orders/saga-data", Map.of("saga", sagas.get(operator, id), "data", sagas.data(operator, id)));
    }

    @GetMapping("/sagas")
    ModelAndView sagas(
            Operator operator,
            @RequestParam(defaultValue = "") String state,
            @RequestParam(defaultValue = "") String cursor) {
        var found = readings.start(() -> sagas.list(operator, state, cursor), "saga list", state, cursor);
        return new ModelAndView(
                "orders/sagas", Map.of("chosen", state, "choices", Choice.among(Saga.STATES, state), "found", found));
    }
}
