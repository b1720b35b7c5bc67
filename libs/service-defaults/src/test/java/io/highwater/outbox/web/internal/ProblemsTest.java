package io.highwater.outbox.web.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.Unquoted;
import io.highwater.outbox.web.UserId;
import io.highwater.outbox.web.UserIds;
import jakarta.validation.Valid;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.format.support.DefaultFormattingConversionService;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.http.converter.json.ProblemDetailJacksonMixin;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.resource.NoResourceFoundException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

class ProblemsTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .addModule(new WholeNumbers())
            .addMixIn(ProblemDetail.class, ProblemDetailJacksonMixin.class)
            .build();

    private final MockMvc http = MockMvcBuilders.standaloneSetup(new Shop())
            .setControllerAdvice(new Problems())
            .setConversionService(new DefaultFormattingConversionService())
            .setMessageConverters(new JacksonJsonHttpMessageConverter(JSON))
            .build();

    @Test
    void reportsAnUnavailableDatabaseAsTemporary() throws Exception {
        var response = get("/outage");

        assertThat(problem(response, 503).get("detail").asString()).contains("try again");
        assertThat(response.getContentAsString()).doesNotContain("10.0.0.1");
    }

    @Test
    void hidesTheDetailsOfAnUnexpectedException() throws Exception {
        assertThat(problem(get("/defect"), 500).toString()).doesNotContain("secret");
    }

    @Test
    void anExceptionThatDeclaresItsStatusGetsIt() throws Exception {
        assertThat(problem(get("/gone"), 410).toString())
                .contains("It is sold out")
                .doesNotContain("secret");
    }

    @Test
    void theViolationsOfABodyHaveItsOrderAndItsStatusInAnyLocale() throws Exception {
        var request = MockMvcRequestBuilders.post("/requests")
                .locale(Locale.GERMANY)
                .contentType(MediaType.APPLICATION_JSON)
                .content("""
                    {"count": 1001, "notes": [{"text": "ok"}, {"text": "${1 + 1}{max}"}, {"text": "\\u0000"}], "pin": 10}\
                    """);

        var problem = problem(http.perform(request).andReturn().getResponse(), 422);

        assertThat(problem.get("violations")).isEqualTo(JSON.readTree("""
            [{"field": "pin", "reason": "must be between 0 and 9"},
             {"field": "notes[1].text", "reason": "must have at most 5 characters", "value": "${1 + 1}{max}"},
             {"field": "notes[2].text", "reason": "must not hold a NUL character", "value": "\\u0000"},
             {"field": "count", "reason": "must be between 1 and 1000", "value": 1001}]\
            """));
    }

    @Test
    void theFirstParameterAtFaultIsNamedAsByTheChecksInCode() throws Exception {
        assertThat(problem(get("/requests/a%20b?limit=0"), 400).get("violations"))
                .isEqualTo(problem(get("/users/a%20b"), 400).get("violations"));
    }

    @Test
    void reportsAnUnknownPathWithoutMentioningStaticResources() throws Exception {
        assertThat(problem(get("/nowhere"), 404).get("detail").asString()).isEqualTo("There is nothing at this path");
    }

    @Test
    void aRefusalNamesItsFields() throws Exception {
        assertThat(violation(get("/users/a%20b"), 400)).startsWith("userId must be 1 to 128 letters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /things                     | id must be given
        /things?id=x                | id must be a UUID
        /things?id=%s&limit=many    | limit must be a whole number that fits into 32 bits
        /things?id=%s&color=PINK    | color must be one of RED, BLUE
        /things?id=%s&colors=PINK   | colors must be one of RED, BLUE
        /things?id=%s&age=old       | age must be a duration such as 5m or PT5M
        """)
    void namesTheExpectedTypeOfAParameter(String path, String violation) throws Exception {
        assertThat(violation(get(path.replace("%s", UUID.randomUUID().toString())), 400))
                .isEqualTo(violation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"count": "3"}             | count must be a whole number that fits into 32 bits
        {"count": 99999999999}     | count must be a whole number that fits into 32 bits
        {"count": 2.5}             | count must be a whole number that fits into 32 bits
        {"count": 1e999999999}     | count must be a whole number that fits into 32 bits
        {"count": 3e9}             | count must be a whole number that fits into 32 bits
        {"colour": "RED"}          | colour is not known; known are color, count, parts
        {"color": "PINK"}          | color must be one of RED, BLUE
        {"parts": {}}              | parts must be a list
        {"parts": [{"name": []}]}  | parts[0].name must be text
        {"parts": ["x"]}           | parts[0] must be an object
        """)
    void namesTheExpectedTypeOfAField(String body, String violation) throws Exception {
        assertThat(violation(post(body, MediaType.APPLICATION_JSON), 400)).isEqualTo(violation);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "2.0", "2.000", "2e0", "0.2E1", "200e-2"})
    void acceptsAnIntegerWrittenWithADecimalPoint(String two) throws Exception {
        assertThat(post("{\"count\": %s}".formatted(two), MediaType.APPLICATION_JSON)
                        .getContentAsString())
                .contains("count=2,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''            | A JSON body is needed
        {"count": 1   | The body is not JSON: line 1, column 12
        []            | The body must be an object
        """)
    void rejectsMalformedBody(String body, String detail) throws Exception {
        assertThat(problem(post(body, MediaType.APPLICATION_JSON), 400)
                        .get("detail")
                        .asString())
                .startsWith(detail.substring(0, Math.min(detail.length(), 20)));
    }

    @Test
    void rejectsUnsupportedContentType() throws Exception {
        problem(post("count=1", MediaType.APPLICATION_FORM_URLENCODED), 415);
    }

    private MockHttpServletResponse get(String path) throws Exception {
        return http.perform(MockMvcRequestBuilders.get(java.net.URI.create(path)))
                .andReturn()
                .getResponse();
    }

    private MockHttpServletResponse post(String body, MediaType type) throws Exception {
        return http.perform(
                        MockMvcRequestBuilders.post("/things").contentType(type).content(body))
                .andReturn()
                .getResponse();
    }

    private static JsonNode problem(MockHttpServletResponse response, int status) throws Exception {
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(response.getContentType()).startsWith("application/problem+json");
        return JSON.readTree(response.getContentAsString());
    }

    private static String violation(MockHttpServletResponse response, int status) throws Exception {
        var first = problem(response, status).at("/violations/0");
        return first.get("field").asString() + " " + first.get("reason").asString();
    }

    enum Color {
        RED,
        BLUE
    }

    record Part(String name) {}

    record Thing(
            @Nullable Integer count,
            @Nullable Color color,
            @Nullable List<Part> parts) {}

    record Note(@Text(max = 5) String text) {}

    @ResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT)
    record Request(
            @Between(min = 0, max = 9, payload = Unquoted.class)
            int pin,

            List<@Valid Note> notes,
            @Between(min = 1, max = 1000) int count) {}

    @ResponseStatus(code = HttpStatus.GONE, reason = "It is sold out")
    static class SoldOutException extends RuntimeException {
        SoldOutException() {
            super("secret");
        }
    }

    @RestController
    static class Shop {
        @GetMapping("/gone")
        String gone() {
            throw new SoldOutException();
        }

        @PostMapping("/requests")
        void create(@Valid @RequestBody Request request) {}

        @GetMapping("/requests/{userId}")
        void list(@PathVariable @UserId String userId, @RequestParam @Between(min = 1, max = 9) int limit) {}

        @GetMapping("/outage")
        String outage() {
            throw new DataAccessResourceFailureException("no route to 10.0.0.1");
        }

        /// Throws the exception that Spring throws when no static resource matches the path.
        @GetMapping("/nowhere")
        void nowhere() throws NoResourceFoundException {
            throw new NoResourceFoundException(HttpMethod.GET, "/nowhere", "nowhere");
        }

        @GetMapping("/defect")
        String defect() {
            throw new IllegalStateException("secret");
        }

        @GetMapping("/users/{userId}")
        String user(@PathVariable("userId") String userId) {
            return UserIds.valid(userId);
        }

        @GetMapping("/things")
        String things(
                @RequestParam("id") UUID id,
                @RequestParam(name = "limit", defaultValue = "1") int limit,
                @RequestParam("color") Optional<Color> color,
                @RequestParam(name = "colors", defaultValue = "") Set<Color> colors,
                @RequestParam("age") Optional<Duration> age) {
            return id + " " + limit + color + colors + age;
        }

        @PostMapping("/things")
        String add(@RequestBody Thing thing) {
            return thing.toString();
        }
    }
}
