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
         "awaiting": {"step": "book-hotel[40]", "attempt": 3, "topic": "hotels"},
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
    void aSkipIsForOneElementAndOtherActionsAreForAll() throws Exception {
        assertThat(form(true)).contains("name=\"step\" value=\"book-hotel[40]\"");
        assertThat(form(false)).contains("name=\"step\" value=\"book-hotel\"");
    }

    private static String form(boolean isForOneCommand) throws Exception {
        var action = Map.of("label", "", "effect", "", "isForOneCommand", isForOneCommand);
        return render("attention/saga", Map.of("action", action, "others", "", "saga", AT_ELEMENTS));
    }

    private static String render(String template, Map<String, Object> model) throws Exception {
        var response = new MockHttpServletResponse();
        new Templates(List.of())
                .resolveViewName(template, Locale.ROOT)
                .render(model, new MockHttpServletRequest(), response);
        return response.getContentAsString();
    }
}
