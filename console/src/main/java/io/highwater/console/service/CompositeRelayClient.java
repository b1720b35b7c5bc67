package io.highwater.console.service;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/// Presents all relay instances as one. Each source is read by one instance, and all share the quarantine.
///
/// @param any a client that uses the first instance that responds
/// @param instances supplies a client per instance, at least one
record CompositeRelayClient(RelayClient any, Supplier<List<RelayClient>> instances) implements RelayClient {
    /// Ranks the instances' views of a source. The greatest one is reported.
    private static final Comparator<Source> IN_CHARGE = Comparator.comparing(
                    (Source source) -> source.state().equals("STREAMING"))
            .thenComparing(source -> !source.isPaused())
            .thenComparing(source -> !source.isStandby());

    private record Answer(RelayClient instance, Map<String, Source> sources) {}

    @Override
    public Sources sources(Operator operator) {
        var sources = new LinkedHashMap<String, Source>();
        for (Answer answer : ask(instances.get(), operator)) {
            answer.sources.forEach((name, source) -> sources.merge(name, source, BinaryOperator.maxBy(IN_CHARGE)));
        }
        return new Sources(sources);
    }

    /// Pauses the standbys first, because one would otherwise take over. A resnapshot goes to only one instance.
    ///
    /// @throws ProblemException with 409 if a pause or its end has changed nothing
    @Override
    public void act(Operator operator, String source, Map<String, String> request) {
        List<RelayClient> all = instances.get();
        String action = request.get("action");
        List<Answer> readerLast = ask(all, operator).stream()
                .sorted(Comparator.comparing(answer -> answer.sources.get(source), Comparator.nullsFirst(IN_CHARGE)))
                .toList();
        if ("resnapshot".equals(action)) {
            Source read = readerLast.getLast().sources.get(source);
            if (read != null && read.isStandby()) {
                throw ProblemException.conflict(
                        "Only standbys of %s answer. Try again when one has taken over.".formatted(source));
            }
            readerLast.getLast().instance.act(operator, source, request);
            return;
        }
        readerLast.forEach(answer -> answer.instance.act(operator, source, request));
        if (readerLast.size() < all.size()) {
            throw ProblemException.unknownResult(
                    "Only %s of %s relays have answered.".formatted(readerLast.size(), all.size()));
        }
        boolean isPause = "pause".equals(action);
        if (readerLast.stream()
                .map(answer -> answer.sources.get(source))
                .allMatch(before -> before != null && before.isPaused() == isPause)) {
            throw ProblemException.conflict(
                    "The source %s was %s.".formatted(source, isPause ? "paused already" : "not paused"));
        }
    }

    @Override
    public Quarantine quarantine(Operator operator, int limit) {
        return any.quarantine(operator, limit);
    }

    @Override
    public void decide(Operator operator, String id, Map<String, String> request) {
        any.decide(operator, id, request);
    }

    /// @throws ProblemException if no instance responds
    private static List<Answer> ask(List<RelayClient> all, Operator operator) {
        var answers = new ArrayList<Answer>();
        var problems = new ArrayList<ProblemException>();
        for (RelayClient instance : all) {
            try {
                answers.add(new Answer(instance, instance.sources(operator).sources()));
            } catch (ProblemException e) {
                problems.add(e);
            }
        }
        if (answers.isEmpty()) {
            throw problems.getFirst();
        }
        return answers;
    }
}
