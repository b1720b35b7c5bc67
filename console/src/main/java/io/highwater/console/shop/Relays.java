package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/// All instances of the relay as one. Each source is read by one of them, and they share the quarantine.
///
/// @param any the first that answers
/// @param instances never empty
record Relays(Relay any, Supplier<List<Relay>> instances) implements Relay {
    /// Which instance speaks for a source: the greatest.
    private static final Comparator<Source> IN_CHARGE = Comparator.comparing(
                    (Source source) -> source.state().equals("STREAMING"))
            .thenComparing(source -> !source.isPaused())
            .thenComparing(source -> !source.isStandby());

    private record Answer(Relay instance, Map<String, Source> sources) {}

    @Override
    public Sources sources(Operator operator) {
        var sources = new LinkedHashMap<String, Source>();
        for (Answer answer : ask(operator)) {
            answer.sources.forEach((name, source) -> sources.merge(name, source, BinaryOperator.maxBy(IN_CHARGE)));
        }
        return new Sources(sources);
    }

    /// The standbys are paused first, or one would take over. Only one instance takes a snapshot.
    @Override
    public void act(Operator operator, String source, Map<String, String> request) {
        List<Relay> readerLast = ask(operator).stream()
                .sorted(Comparator.comparing(answer -> answer.sources.get(source), Comparator.nullsFirst(IN_CHARGE)))
                .map(Answer::instance)
                .toList();
        var asked = "resnapshot".equals(request.get("action")) ? List.of(readerLast.getLast()) : readerLast;
        asked.forEach(instance -> instance.act(operator, source, request));
    }

    @Override
    public Quarantine quarantine(Operator operator, int limit) {
        return any.quarantine(operator, limit);
    }

    @Override
    public void decide(Operator operator, String id, Map<String, String> request) {
        any.decide(operator, id, request);
    }

    /// @throws ProblemException if none answers
    private List<Answer> ask(Operator operator) {
        var answers = new ArrayList<Answer>();
        var problems = new ArrayList<ProblemException>();
        for (Relay instance : instances.get()) {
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
