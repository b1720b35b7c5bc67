package io.highwater.console.page.search;

import io.highwater.console.access.Operator;
import io.highwater.console.chain.ChainQuery;
import io.highwater.console.chain.Chains;
import io.highwater.console.chain.Timeline;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaLists;
import io.highwater.console.saga.SagaSummary;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Finds sagas and messages by any id that the log shows. Extensions add their results in the slot `search`.
@Controller
final class SearchController {
    private static final int PAGE = 20;
    /// The length of the longest message id, and of the longest text that the saga endpoints take.
    private static final int MAX_CHARS = 128;

    private static final Pattern PLACE = Pattern.compile("([\\w.-]+)-(\\d{1,9})@(\\d{1,18})");

    private final SagaLists sagas;
    private final Chains chains;
    private final Readings readings;

    SearchController(SagaLists sagas, Chains chains, Readings readings) {
        this.sagas = sagas;
        this.chains = chains;
        this.readings = readings;
    }

    /// @param cursor where the sagas go on
    @GetMapping("/search")
    ModelAndView search(
            Operator operator,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String cursor) {
        // The log has ids in brackets, which a selection easily includes.
        String id = ChainQuery.idIn(q.strip().replaceFirst("^\\[(.+)]$", "$1"));
        var place = PLACE.matcher(id);
        if (place.matches()) {
            return new ModelAndView(place.replaceFirst("redirect:/cluster/topics/$1/records?partition=$2&offset=$3"));
        }
        if (id.isEmpty() || id.length() > MAX_CHARS) {
            throw ProblemException.invalid("Give an id of 1 to %s characters.".formatted(MAX_CHARS));
        }
        var found = sagas.page(operator, "", id, cursor, PAGE);
        var chain = chainOf(id, found.items());
        var events = readings.start(() -> chains.whole(chain), "chain", chain);
        var known = events.orElse(Chains.Found.NOTHING);
        return new ModelAndView(
                "search",
                Map.of(
                        "q", id,
                        "found", found,
                        "chain", chain,
                        "events", events,
                        "timeline", Timeline.of(known.messages(), List.of()),
                        "isSearching",
                                known.isIncomplete()
                                        || found.problems().stream().anyMatch(SagaLists.Problem::isLate)));
    }

    /// A saga knows when its messages began, and they carry its key but not always its id.
    private static ChainQuery chainOf(String id, List<SagaSummary> sagas) {
        return sagas.isEmpty()
                ? ChainQuery.of(id, Instant.now())
                : ChainQuery.ofSaga(
                        Stream.concat(Stream.of(id), sagas.stream().map(SagaSummary::businessKey))
                                .toList(),
                        sagas.getLast().startedAt());
    }
}
