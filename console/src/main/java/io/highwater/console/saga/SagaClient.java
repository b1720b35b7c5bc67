package io.highwater.console.saga;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.service.ServiceClients;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The REST client of the saga endpoints of all services.
@Component
public final class SagaClient {
    private static final int MOST = 10;
    private static final JsonMapper EXACT = JsonMapper.builder()
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /// A saga's string fields with fixed names. Any other is its business key, which each service names itself.
    private static final Set<String> FIXED_NAMES = Set.of(
            "sagaId",
            "type",
            "state",
            "step",
            "reason",
            "detail",
            "startedAt",
            "updatedAt",
            "expiresAt",
            "wakeAt",
            "traceId");

    private final ServiceClients clients;
    private final SagaEndpoints endpoints;
    private final List<SagaLinks> links;
    private final ConcurrentLruCache<Target, Api> apis = new ConcurrentLruCache<>(256, this::api);

    /// A page of sagas, newest first.
    ///
    /// @param hasMore whether older sagas exist
    /// @param unreachableTenants those whose sagas are missing, because their database is down
    public record Page<T>(List<T> items, boolean hasMore, List<String> unreachableTenants) {}

    /// The oldest parked inputs of a service whose delivery fails.
    public record FailedInputs(List<FailedInput> items, boolean hasMore, List<String> unreachableTenants) {}

    /// @param sagaId null if the input has not reached a saga
    /// @param messageType empty for a cancellation
    public record FailedInput(
            long number,
            @Nullable String tenant,
            @Nullable UUID sagaId,
            String sagaType,
            String businessKey,
            String messageType,
            Instant parkedAt,
            String failure) {}

    private record Target(String service, String path) {}

    interface Api {
        @GetExchange("/{id}")
        ObjectNode get(Operator operator, @PathVariable UUID id);

        @GetExchange
        JsonNode find(Operator operator, @RequestParam Map<String, ?> filter, @RequestParam int limit);

        @GetExchange("/{id}/data")
        byte[] data(Operator operator, @PathVariable UUID id);

        @PostExchange("/{id}/{action}")
        ObjectNode act(
                Operator operator, @PathVariable UUID id, @PathVariable String action, @RequestBody Record request);

        @GetExchange("/failed-inputs?limit=500")
        FailedInputs failedInputs(Operator operator);

        @PostExchange("/failed-inputs/{number}/discard")
        void discard(
                Operator operator,
                @PathVariable long number,
                @RequestParam String tenant,
                @RequestBody Decision request);
    }

    record Decision(
            String operator,
            String reason,
            String step,
            @Nullable Integer seen) {}

    record Signal(
            String operator,
            String reason,
            String type,
            JsonNode message,
            @Nullable Integer seen) {}

    SagaClient(ServiceClients clients, SagaEndpoints endpoints, List<SagaLinks> links) {
        this.clients = clients;
        this.endpoints = endpoints;
        this.links = links;
    }

    /// Queries all services in parallel and returns the first match, so that an unresponsive service delays
    /// nothing.
    ///
    /// @throws ProblemException with 404 only if every service has reported that it lacks the saga
    public Saga get(Operator operator, UUID id) {
        var problems = new ConcurrentLinkedQueue<ProblemException>();
        var questions = endpoints.services().stream()
                .<Callable<Saga>>map(service -> () -> {
                    try {
                        return get(operator, service, id);
                    } catch (ProblemException e) {
                        problems.add(e);
                        throw e;
                    }
                })
                .toList();
        if (questions.isEmpty()) {
            throw unknown(id);
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAny(questions);
        } catch (ExecutionException e) {
            if (problems.size() < questions.size()) {
                throw new IllegalStateException("cannot read the saga " + id, e);
            }
            String unanswered = problems.stream()
                    .filter(problem -> !isMissing(problem))
                    .map(ProblemException::getMessage)
                    .sorted()
                    .collect(Collectors.joining(" "));
            throw unanswered.isEmpty() ? unknown(id) : ProblemException.unavailable(unanswered);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ProblemException.unavailable("The console is stopping.");
        }
    }

    /// Lists a service's sagas. The page is empty for a service without sagas.
    ///
    /// @param filter the endpoint's query parameters
    public Page<SagaSummary> list(Operator operator, String service, Map<String, ?> filter, int limit) {
        JsonNode page = ProblemException.unless(
                        HttpStatus.NOT_FOUND, () -> apiOf(operator, service).find(operator, filter, limit))
                .orElse(EXACT.missingNode());
        return new Page<>(
                page.path("items")
                        .valueStream()
                        .map(item -> read(item.asObject(), service, SagaSummary.class))
                        .toList(),
                page.hasNonNull("nextCursor"),
                page.path("unreachableTenants")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList());
    }

    /// Returns the ten newest sagas of [#list], with all details.
    public Page<Saga> find(Operator operator, String service, Map<String, ?> filter) {
        var page = list(operator, service, filter, MOST);
        return new Page<>(
                page.items.stream()
                        .map(item -> get(operator, service, item.sagaId()))
                        .toList(),
                page.hasMore,
                page.unreachableTenants);
    }

    /// @param seen the length of the timeline that the operator saw. The action is refused if an operator has acted
    ///     since, which may have been an attempt of this one whose answer was lost
    /// @param step the step that the operator saw; the action is refused if the saga has advanced since
    public Saga act(Operator operator, UUID id, Optional<Integer> seen, String action, String step, String reason) {
        return post(operator, id, action, new Decision(operator.name(), reason, step, seen.orElse(null)));
    }

    /// @param seen see [#act]
    /// @param message JSON; blank for a message without fields
    public Saga signal(Operator operator, UUID id, Optional<Integer> seen, String type, String message, String reason) {
        return post(
                operator, id, "signal", new Signal(operator.name(), reason, type, parse(message), seen.orElse(null)));
    }

    /// Returns a service's failed inputs, which are none if it has no sagas.
    public FailedInputs failedInputs(Operator operator, String service) {
        return ProblemException.unless(
                        HttpStatus.NOT_FOUND, () -> apiOf(operator, service).failedInputs(operator))
                .orElse(new FailedInputs(List.of(), false, List.of()));
    }

    /// @param tenant empty for a service without tenants
    public void discardInput(Operator operator, String service, String tenant, long number, String reason) {
        apiOf(operator, service).discard(operator, number, tenant, new Decision(operator.name(), reason, "", null));
    }

    /// Returns the saga's data as indented JSON.
    public String data(Operator operator, Saga saga) {
        return EXACT.readTree(apiOf(operator, saga.service()).data(operator, saga.sagaId()))
                .path("data")
                .toPrettyString();
    }

    private Saga get(Operator operator, String service, UUID id) {
        return read(apiOf(operator, service).get(operator, id), service, Saga.class);
    }

    private Saga post(Operator operator, UUID id, String action, Record request) {
        String service = get(operator, id).service();
        return read(apiOf(operator, service).act(operator, id, action, request), service, Saga.class);
    }

    private Api apiOf(Operator operator, String service) {
        String path = endpoints
                .pathOf(operator, service)
                .orElseThrow(() -> ProblemException.missing(service + " has no sagas."));
        return apis.get(new Target(service, path));
    }

    private Api api(Target target) {
        return clients.client(Api.class, target.service, target.path);
    }

    private <T> T read(ObjectNode saga, String service, Class<T> type) {
        if (!saga.hasNonNull("sagaId")) {
            throw ProblemException.unavailable(
                    "%s answers with sagas that lack the field sagaId. The console needs Jackson's default naming there."
                            .formatted(service));
        }
        String key = saga.optional("businessKey")
                .or(() -> saga.propertyStream()
                        .filter(field -> field.getValue().isString() && !FIXED_NAMES.contains(field.getKey()))
                        // The field tenant is the business key only if there is no other.
                        .sorted(Comparator.comparing(field -> field.getKey().equals("tenant")))
                        .map(Map.Entry::getValue)
                        .findFirst())
                .map(JsonNode::asString)
                .orElse("");
        String page = links.stream()
                .flatMap(link -> link.pageOf(service, saga.path("type").asString(""), key).stream())
                .findFirst()
                .orElse("/sagas/" + saga.path("sagaId").asString(""));
        return EXACT.treeToValue(
                saga.put("service", service).put("businessKey", key).put("sagaPage", page), type);
    }

    private static JsonNode parse(String message) {
        try {
            return EXACT.readTree(message.isBlank() ? "{}" : message);
        } catch (JacksonException _) {
            throw ProblemException.invalid("The message is not JSON. Write it as {\"field\": \"value\"}.");
        }
    }

    private static boolean isMissing(ProblemException problem) {
        return problem.status().isSameCodeAs(HttpStatus.NOT_FOUND);
    }

    private static ProblemException unknown(UUID id) {
        return ProblemException.missing("No service has the saga %s.".formatted(id));
    }
}
