package io.highwater.console.page.sagas;

import io.highwater.console.access.Operator;
import io.highwater.console.chain.ChainQuery;
import io.highwater.console.flow.Observer;
import io.highwater.console.flow.RootCause;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaClient;
import io.highwater.console.saga.SagaLists;
import io.highwater.console.web.Choice;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists and shows the sagas of all services and types.
@Controller
final class SagasController {
    private static final int PAGE = 20;

    private final SagaClient sagas;
    private final SagaLists lists;
    private final Observer observer;
    private final Readings readings;

    SagasController(SagaClient sagas, SagaLists lists, Observer observer, Readings readings) {
        this.sagas = sagas;
        this.lists = lists;
        this.observer = observer;
        this.readings = readings;
    }

    @GetMapping("/sagas/{id}")
    ModelAndView saga(Operator operator, @PathVariable UUID id) {
        var saga = readings.start(() -> sagas.get(operator, id), "saga", id).required();
        Saga known = saga.content();
        List<RootCause> stops = known == null ? List.of() : stops(operator, known);
        return new ModelAndView(
                "sagas/saga",
                Map.of("id", id, "saga", saga, "stops", stops, "chainPage", known == null ? "" : chainPage(known)));
    }

    @GetMapping("/sagas/{id}/data")
    ModelAndView sagaData(Operator operator, @PathVariable UUID id) {
        Saga saga = sagas.get(operator, id);
        return new ModelAndView("sagas/data", Map.of("saga", saga, "data", sagas.data(operator, saga)));
    }

    @GetMapping("/sagas")
    ModelAndView sagas(
            Operator operator,
            @RequestParam(defaultValue = "") String state,
            @RequestParam(defaultValue = "") String cursor) {
        var found = lists.page(operator, state, "", cursor, PAGE);
        return new ModelAndView(
                "sagas/list", Map.of("chosen", state, "choices", Choice.among(Saga.STATES, state), "found", found));
    }

    private List<RootCause> stops(Operator operator, Saga saga) {
        return saga.awaitedService() == null
                ? List.of()
                : observer.diagnose(operator).ofStep(saga);
    }

    private static String chainPage(Saga saga) {
        return ChainQuery.ofSaga(Arrays.asList(saga.traceId(), saga.businessKey()), saga.startedAt())
                .page();
    }
}
