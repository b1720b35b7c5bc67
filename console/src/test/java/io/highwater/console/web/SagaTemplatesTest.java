package io.highwater.console.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.console.saga.Saga;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import tools.jackson.databind.json.JsonMapper;

class SagaTemplatesTest {
    private static final Saga AT_ELEMENTS = JsonMapper.shared().readValue("""
        {"sagaId": "00000000-0000-7000-8000-000000000001", "type": "trip", "businessKey": "a", "state": "NEEDS_OPERATOR",
         "awaiting": {"step": "book-hotel[40]", "attempt": 3, "topic": "hotels"}, "timeline": [],
         "actions": {"retry": ["book-hotel"], "skip-step": ["book-hotel[40]", "book-hotel[43]"]},
         "steps": [{"name": "book-hotel", "kind": "RETRIABLE", "state": "IN_FLIGHT", "topic": "hotels", "elements": [
                        {"first": 0, "last": 39, "state": "SUCCEEDED"}, {"first": 40, "last": 40, "state": "UNKNOWN"},
                        {"first": 41, "last": 42, "state": "SUCCEEDED"}, {"first": 43, "last": 99, "state": "PENDING"}]},
                   {"name": "write-invoice", "kind": "LOCAL", "state": "PENDING"}]}
        """, Saga.class);

    @Test
    void aStepShowsHowManyOfItsElementsAreInEachState() throws Exception {
        var page = render(
                "sagas/saga", Map.of("id", "1", "stops", "", "saga", Map.of("content", AT_ELEMENTS, "problem", "")));

        assertThat(page)
                .containsOnlyOnce("42 succeeded · 1 unknown · 57 pending")
                .containsOnlyOnce("attempt 3");
    }

    @Test
    void aFormOffersTheStepsThatItsActionAppliesTo() throws Exception {
        assertThat(form("skip-step")).contains("<option>book-hotel[40]</option><option>book-hotel[43]</option>");
        assertThat(form("retry")).contains("name=\"step\" value=\"book-hotel\"");
        assertThat(form("compensate")).contains("does not apply").doesNotContain("name=\"reason\"");
    }

    @Test
    void aWaitingSagaShowsOnlyItsActionsWithTheirEffects() throws Exception {
        var waiting = JsonMapper.shared().readValue("""
            {"state": "WAITING", "awaiting": {"step": "approval", "attempt": 1}, "signals": ["Approved.v1"],
             "actions": {"compensate": ["approval"], "skip-step": ["approval"], "suspend": ["approval"]},
             "steps": [{"name": "approval", "kind": "WAIT", "state": "WAITING"}]}
            """, Saga.class);

        var page =
                render("sagas/saga", Map.of("id", "1", "stops", "", "saga", Map.of("content", waiting, "problem", "")));

        assertThat(page)
                .contains("Signal…", "Compensate…", "Skip the wait…", "Suspend…", "For approval: Ends the wait now")
                .doesNotContain("Retry", "Resume", "Resolve", "withdrawn");
    }

    private static String form(String path) throws Exception {
        var action = AT_ELEMENTS.allowed().stream()
                .filter(it -> it.path().equals(path))
                .toList();
        return render("attention/saga", Map.of("path", path, "action", action, "saga", AT_ELEMENTS));
    }

    private static String render(String template, Map<String, Object> model) throws Exception {
        var response = new MockHttpServletResponse();
        new Templates(List.of())
                .resolveViewName(template, Locale.ROOT)
                .render(model, new MockHttpServletRequest(), response);
        return response.getContentAsString();
    }
}
