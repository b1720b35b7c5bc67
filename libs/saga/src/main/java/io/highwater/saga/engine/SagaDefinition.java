package io.highwater.saga.engine;

import io.highwater.saga.engine.internal.ElementName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// One version of a saga type: compensatable steps, then at most one pivot, then retriable steps. [Local] steps and
/// [waits][Wait] may appear anywhere. [ForEach] runs a step for each element of a list.
///
/// ```java
/// SagaDefinition.of("trip", 1, Trip.class)
///         .parallel(
///                 compensatable("book-flight", bookFlight, cancelFlight),
///                 compensatable("book-hotel", bookHotel, cancelHotel))
///         .step(pivot("charge-card", chargeCard))
///         .repliesOn("trip_replies")
///         .build();
/// ```
///
/// Once the pivot (or without one the first retriable step) is sent, the saga cannot be cancelled and does not time
/// out. Only a refusal of the pivot still compensates it.
///
/// **A saga runs to its end under the version that it started with.** To add, remove, rename or move a step, define the
/// next version, and keep this one until its sagas have ended.
///
/// Thread-safety: immutable.
///
/// @param <D> the saga's data: stored as JSON, and replaced by replies and local steps. Each function gets a copy
public final class SagaDefinition<D> {
    /// The step name that stands for the rejection command in timelines and states.
    public static final String REJECTION = "rejection";

    private static final int MAX_TYPE_CHARS = 32;

    private final String type;
    private final int version;
    private final Class<D> dataType;
    private final List<Stage<D>> stages;
    private final List<Step<D>> steps;
    private final Map<String, Stage<D>> stagesByStep = new HashMap<>();
    private final Map<String, Step<D>> stepsByName = new HashMap<>();
    private final Map<String, Wait<D>> waits = new LinkedHashMap<>();
    private final Map<String, Local<D>> locals = new HashMap<>();
    private final Map<String, ElementStep<D, ?>> elementSteps = new LinkedHashMap<>();
    private final @Nullable Exchange<D> rejection;
    private final Timing timing;
    private final List<Route> routes;
    private final List<Consumer<ObjectNode>> dataMigrations;
    private final String outline;

    private SagaDefinition(Builder<D> builder) {
        type = builder.type;
        version = builder.version;
        dataType = builder.dataType;
        stages = List.copyOf(builder.stages);
        steps = stages.stream().flatMap(stage -> stage.steps().stream()).toList();
        steps.forEach(step -> stepsByName.put(step.name(), step));
        stages.forEach(stage -> stage.steps().forEach(step -> stagesByStep.put(step.name(), stage)));
        rejection = builder.rejection;
        timing = builder.timing;
        dataMigrations = List.copyOf(builder.dataMigrations);
        outline = stages.stream().map(Stage::outline).collect(Collectors.joining(", "));
        for (var step : steps) {
            if (step.unconditional() instanceof Wait<D> wait) {
                waits.put(wait.name(), wait);
            } else if (step.unconditional() instanceof Local<D> local) {
                locals.put(local.name(), local);
            }
            ElementStep.of(step).ifPresent(declared -> elementSteps.put(step.name(), declared));
        }
        new DefinitionValidator<>(this).run();
        routes = Stream.concat(
                        builder.requests.stream(),
                        Stream.concat(replyTypes().stream(), signalTypes().stream())
                                .flatMap(reply -> routesOf(reply, builder.replies).stream()))
                .toList();
    }

    /// Returns a builder for a definition.
    ///
    /// @param type the name of the saga type, 1 to 32 characters; stored with each saga
    /// @param version at least 1; new sagas start under the highest version
    public static <D> Builder<D> of(String type, int version, Class<D> dataType) {
        DefinitionValidator.requireName("a saga's type", type, MAX_TYPE_CHARS);
        if (version < 1) {
            throw new IllegalArgumentException(
                    "the version of saga %s must be at least 1 but is %s".formatted(type, version));
        }
        return new Builder<>(type, version, dataType);
    }

    public String type() {
        return type;
    }

    public int version() {
        return version;
    }

    public Class<D> dataType() {
        return dataType;
    }

    /// Returns the migrations that were added with [Builder#migrateData].
    public List<Consumer<ObjectNode>> dataMigrations() {
        return dataMigrations;
    }

    /// Returns the stages in execution order.
    public List<Stage<D>> stages() {
        return stages;
    }

    /// Returns the steps of all stages, in order.
    public List<Step<D>> steps() {
        return steps;
    }

    /// Returns the step with this name. For the name of an element, returns its `ForEach` step.
    public Optional<Step<D>> step(String name) {
        return Optional.ofNullable(stepsByName.get(stepName(name)));
    }

    /// Returns the element class of each [ForEach] step, by step name.
    public Map<String, Class<?>> elementTypes() {
        var types = new LinkedHashMap<String, Class<?>>();
        elementSteps.forEach((name, step) -> types.put(name, step.elementType()));
        return types;
    }

    /// Returns the exchange that is sent after all compensations, if one is defined.
    public Optional<Exchange<D>> rejection() {
        return Optional.ofNullable(rejection);
    }

    public Timing timing() {
        return timing;
    }

    /// Returns the step structure, fixed within a version: `flight + hotel (compensatable), charge (pivot)`.
    public String outline() {
        return outline;
    }

    /// Returns a [Mermaid](https://mermaid.js.org) flowchart of the steps, their replies and their compensations.
    public String toMermaid() {
        return new MermaidDiagram<>(this).draw();
    }

    /// Returns the types of the messages that start, cancel or reply to such a saga, by topic.
    public Map<String, Set<Class<?>>> messageTypes() {
        var types = new LinkedHashMap<String, Set<Class<?>>>();
        routes.forEach(route -> types.computeIfAbsent(route.topic(), topic -> new LinkedHashSet<>())
                .add(route.type()));
        return types;
    }

    /// Returns the inputs that a message represents for sagas of this definition. The list is often empty.
    ///
    /// @param key the key of the message's record
    /// @throws IllegalArgumentException if the route expects a saga id as the key, and the key is not a UUID
    public List<Input> inputs(String topic, String key, Object message) {
        return routes.stream()
                .filter(route -> route.topic().equals(topic) && route.type().isInstance(message))
                .map(route -> route.meaning().apply(key, message))
                .toList();
    }

    /// Returns the exchange of a step's leg.
    ///
    /// @throws IllegalArgumentException if there is no such step, or it sends no command in that leg
    public Exchange<D> exchange(Leg leg, String step) {
        return findExchange(leg, step)
                .orElseThrow(() -> new IllegalArgumentException("%s has no %s of step %s".formatted(this, leg, step)));
    }

    /// Returns the command topic of a step's leg, or empty if that leg sends no command.
    public Optional<String> topicOf(Leg leg, String step) {
        return findExchange(leg, step).map(Exchange::topic);
    }

    /// Returns the topics of the commands, each with the shortest time for which one of them awaits its reply.
    public Map<String, Duration> shortestTimeouts() {
        var timeouts = new HashMap<String, Duration>();
        for (var leg : Leg.values()) {
            for (var step : steps) {
                topicOf(leg, step.name())
                        .ifPresent(topic -> timeouts.merge(
                                topic,
                                retryPolicy(leg, step.name()).first(),
                                BinaryOperator.minBy(Duration::compareTo)));
            }
        }
        return timeouts;
    }

    private Optional<Exchange<D>> findExchange(Leg leg, String step) {
        return switch (leg) {
            case ACTION -> step(step).filter(it -> it.kind().sendsCommand()).map(Step::action);
            case COMPENSATION -> step(step).flatMap(SagaDefinition::compensationOf);
            case REJECTION -> rejection();
        };
    }

    /// Whether an operator may skip this leg of a step.
    public boolean isSkippable(Leg leg, String step) {
        return whyNotSkipped(leg, step).isEmpty();
    }

    String whyNotSkipped(Leg leg, String step) {
        return waitOf(step)
                .map(Wait::isSkippable)
                .or(() -> localOf(step).map(Local::isSkippable))
                .map(skippable -> skippable ? "" : Exchange.NOT_SKIPPABLE)
                .orElseGet(() -> exchange(leg, step).whyNotSkipped());
    }

    /// Whether the saga with this id has a command with that id, sent or not.
    public boolean hasCommand(UUID sagaId, UUID commandId) {
        return CommandIds.contain(commandId, sagaId, steps.stream().map(Step::name));
    }

    /// Returns the types of the messages or exceptions that refuse this step.
    ///
    /// @throws IllegalArgumentException if there is no such step
    public Set<Class<?>> refusalsOf(String step) {
        return Collections.unmodifiableSet(replies(Leg.ACTION, step).refusals().keySet());
    }

    /// Returns the message types that the waits accept, including those that have no route from a topic.
    public Set<Class<?>> signalTypes() {
        var types = new LinkedHashSet<Class<?>>();
        waits.values().forEach(wait -> types.addAll(wait.signalTypes()));
        return types;
    }

    /// Returns the message types of the waits that a saga in this state is at, or may still reach.
    public Set<Class<?>> signalTypes(SagaState state) {
        return state.steps().stream()
                .filter(step -> step.status() == StepStatus.WAITING
                        || (step.status() == StepStatus.PENDING
                                && state.failure().isNone()))
                .flatMap(step -> waitOf(step.name()).stream())
                .flatMap(wait -> wait.signalTypes().stream())
                .collect(Collectors.toSet());
    }

    /// Whether a wait of this definition accepts this message.
    public boolean isSignal(Object message) {
        return waits.values().stream().anyMatch(wait -> wait.messages().takes(message) || wait.isMovedBy(message));
    }

    /// Returns a string such as `saga trip version 2`.
    @Override
    public String toString() {
        return "saga %s version %s".formatted(type, version);
    }

    Stage<D> stageOf(String step) {
        return Objects.requireNonNull(stagesByStep.get(stepName(step)), step);
    }

    Optional<ElementStep<D, ?>> elementStep(String step) {
        return Optional.ofNullable(elementSteps.get(step));
    }

    /// Parses the name of an element of one of this definition's steps. Returns empty for any other name.
    Optional<ElementName> element(String name) {
        return elementSteps.isEmpty()
                ? Optional.empty()
                : ElementName.parse(name).filter(element -> elementSteps.containsKey(element.step()));
    }

    /// Returns the step name for the name of an element, and any other name unchanged.
    String stepName(String name) {
        return element(name).map(ElementName::step).orElse(name);
    }

    UUID commandId(UUID sagaId, Leg leg, String name) {
        return element(name)
                .map(element -> CommandIds.of(sagaId, leg, element))
                .orElseGet(() -> CommandIds.of(sagaId, leg, name));
    }

    Collection<Wait<D>> waits() {
        return waits.values();
    }

    Optional<Wait<D>> waitOf(String step) {
        return Optional.ofNullable(waits.get(step));
    }

    Optional<Local<D>> localOf(String step) {
        return Optional.ofNullable(locals.get(step));
    }

    /// Whether the step is neither a wait nor a local step. True for the [#REJECTION].
    boolean sendsCommand(String step) {
        return !waits.containsKey(step) && !locals.containsKey(step);
    }

    /// Returns the names of all steps in this step's stage. The [#REJECTION] counts as a stage of its own.
    List<String> namesInStageOf(String step) {
        return step.equals(REJECTION) ? List.of(REJECTION) : stageOf(step).names();
    }

    ReplyTypes<D> replies(Leg leg, String step) {
        return waitOf(step)
                .map(Wait::messages)
                .or(() -> localOf(step).map(Local::exceptions))
                .orElseGet(() -> exchange(leg, step).replies());
    }

    boolean hasCompensation(String step) {
        return localOf(step).map(Local::hasCompensation).orElse(stageOf(step).kind() == StepKind.COMPENSATABLE);
    }

    /// Whether this stage is, or follows, the pivot or the first retriable step.
    boolean isDecidedIn(Stage<D> stage) {
        return stages.subList(0, stages.indexOf(stage) + 1).stream()
                .anyMatch(it -> it.kind().decides());
    }

    RetryPolicy retryPolicy(Leg leg, String step) {
        return leg == Leg.ACTION ? timing.ofAction(stepName(step), isDecidedIn(stageOf(step))) : timing.mustSucceed();
    }

    /// Returns the reply types of all commands, including compensations and the rejection.
    Set<Class<?>> replyTypes() {
        var types = new LinkedHashSet<Class<?>>();
        steps.stream().filter(step -> step.kind().sendsCommand()).forEach(step -> {
            types.addAll(step.action().replyTypes());
            compensationOf(step).ifPresent(compensation -> types.addAll(compensation.replyTypes()));
        });
        rejection().ifPresent(exchange -> types.addAll(exchange.replyTypes()));
        return types;
    }

    private static <D> Optional<Exchange<D>> compensationOf(Step<D> step) {
        return step.unconditional() instanceof Step.Compensatable<D> it
                ? Optional.of(it.compensation())
                : Optional.empty();
    }

    /// Returns the first matching route of each topic for a reply type.
    private List<Route> routesOf(Class<?> reply, List<Route> declared) {
        var byTopic = new LinkedHashMap<String, Route>();
        declared.stream()
                .filter(route -> route.type().isAssignableFrom(reply))
                .forEach(route -> byTopic.putIfAbsent(route.topic(), route.narrowedTo(reply)));
        if (byTopic.isEmpty() && !signalTypes().contains(reply)) {
            throw new IllegalArgumentException("%s does not say where the reply %s arrives: add repliesOn(topic)"
                    .formatted(this, reply.getSimpleName()));
        }
        return List.copyOf(byTopic.values());
    }

    /// A builder that collects the steps in order, and the routes of the saga's messages. Not thread-safe.
    public static final class Builder<D> {
        private final String type;
        private final int version;
        private final Class<D> dataType;
        private final List<Stage<D>> stages = new ArrayList<>();
        private final List<Route> requests = new ArrayList<>();
        private final List<Route> replies = new ArrayList<>();
        private final List<Consumer<ObjectNode>> dataMigrations = new ArrayList<>();
        private @Nullable Exchange<D> rejection;
        private Timing timing = Timing.DEFAULT;

        private Builder(String type, int version, Class<D> dataType) {
            this.type = type;
            this.version = version;
            this.dataType = dataType;
        }

        /// Appends a step.
        public Builder<D> step(Step<D> step) {
            stages.add(new Stage<>(List.of(step)));
            return this;
        }

        /// Appends steps that run in parallel: all compensatable, all retriable, or all waits. If one fails,
        /// the others are compensated at once, whether or not they have replied.
        @SafeVarargs
        public final Builder<D> parallel(Step<D>... steps) {
            var together = new ArrayList<Step<D>>();
            for (var step : steps) {
                together.add(step);
            }
            stages.add(new Stage<>(together));
            return this;
        }

        /// Sets an optional command that is sent after all compensations, to notify the saga's initiator.
        public Builder<D> rejection(Exchange<D> exchange) {
            if (exchange.canBeRefused()) {
                throw new IllegalArgumentException("the rejection of saga %s must not be refusable".formatted(type));
            }
            rejection = exchange;
            return this;
        }

        /// Sets the deadline and the retry policies. The default is [Timing#DEFAULT].
        public Builder<D> timing(Timing given) {
            timing = given;
            return this;
        }

        /// Adds a migration that adapts the stored JSON to the current data class. Migrations run in order
        /// whenever data is loaded, on any thread, so each must leave up-to-date data unchanged. A saga whose
        /// migration throws is stranded.
        public Builder<D> migrateData(Consumer<ObjectNode> migration) {
            dataMigrations.add(migration);
            return this;
        }

        /// Reads replies from this topic. The record key of each must be its saga id.
        public Builder<D> repliesOn(String topic) {
            replies.add(Route.of(topic, Object.class, (key, reply) -> new Input.ReplyTo(sagaIdOf(key, reply))));
            return this;
        }

        /// Reads replies of this type or its subtypes from this topic, and routes them by the saga id in them.
        public <R> Builder<D> repliesBySagaId(String topic, Class<R> replyType, Function<R, UUID> sagaId) {
            replies.addFirst(Route.of(topic, replyType, (key, reply) -> new Input.ReplyTo(sagaId.apply(reply))));
            return this;
        }

        /// Reads replies of this type or its subtypes from this topic, and routes them by the business key in
        /// them. This suits a participant that replies with its ordinary events.
        public <R> Builder<D> repliesByBusinessKey(String topic, Class<R> replyType, Function<R, String> businessKey) {
            replies.addFirst(
                    Route.of(topic, replyType, (key, reply) -> new Input.ReplyAbout(businessKey.apply(reply))));
            return this;
        }

        /// Starts a saga for each such message, while this is the highest version. Code can start sagas too.
        public <M> Builder<D> startedBy(
                String topic, Class<M> messageType, Function<M, String> businessKey, Function<M, D> data) {
            requests.add(Route.of(
                    topic,
                    messageType,
                    (key, message) -> new Input.Start(businessKey.apply(message), data.apply(message))));
            return this;
        }

        /// Cancels the saga that such a message names, unless its pivot or a retriable step has begun.
        public <M> Builder<D> cancelledBy(
                String topic, Class<M> messageType, Function<M, String> businessKey, Function<M, String> reason) {
            return cancelledBy(topic, messageType, businessKey, reason, _ -> "");
        }

        /// Cancels like [#cancelledBy(String, Class, Function, Function)], for a message that an operator may have
        /// caused. Only the timeline then has the name and the reason, and the saga fails with
        /// [Failure#BY_OPERATOR].
        ///
        /// @param operator returns the operator's name, of at most 128 characters, or an empty
        ///     string for anyone else
        public <M> Builder<D> cancelledBy(
                String topic,
                Class<M> messageType,
                Function<M, String> businessKey,
                Function<M, String> reason,
                Function<M, String> operator) {
            requests.add(Route.of(
                    topic,
                    messageType,
                    (_, message) -> new Input.Cancel(
                            businessKey.apply(message), reason.apply(message), operator.apply(message))));
            return this;
        }

        /// @throws IllegalArgumentException if a step name is not unique, the kinds of steps are out of order,
        ///     a reply has no topic, or a wait's message type is also used by another step
        public SagaDefinition<D> build() {
            return new SagaDefinition<>(this);
        }

        private static UUID sagaIdOf(String key, Object reply) {
            try {
                return UUID.fromString(key);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the key of the reply %s must be the id of its saga but is \"%s\""
                        .formatted(reply.getClass().getSimpleName(), key));
            }
        }
    }
}
