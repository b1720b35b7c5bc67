package io.highwater.runner.load;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.workload.CommandWorkload;
import io.highwater.runner.workload.Rest;
import io.highwater.runner.workload.SteadyRate;
import io.highwater.runner.workload.TopicReader;
import io.highwater.runner.workload.Verdict;
import io.highwater.runner.workload.Wording;
import io.highwater.runner.workload.Workload;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Measures a project's workload. What a unit causes is read from the topics, where its messages form a chain with one
/// correlation id.
///
/// Thread-safety: none.
public final class CommandRounds implements Rounds {
    private final CommandWorkload workload;
    private final Rest rest;
    private final Retry retry = new Retry(Workload.PATIENCE);
    private int offered;
    private Instant lastLag = Instant.EPOCH;

    private record Span(Instant from, Instant to) {
        Span with(Span other) {
            return new Span(Collections.min(List.of(from, other.from)), Collections.max(List.of(to, other.to)));
        }
    }

    /// Waits until the platform is at rest, and opens the workload.
    public CommandRounds(Rest rest, CommandWorkload workload) throws InterruptedException {
        this.workload = workload;
        this.rest = rest;
        rest.require();
        workload.open();
        awaitRest(_ -> {});
    }

    @Override
    public Wording wording() {
        return workload.wording();
    }

    @Override
    public Round run(int rate, Duration duration, Supplier<ResourceUsage> usage) throws InterruptedException {
        var before = usage.get();
        int first = offered;
        List<Span> commands = new SteadyRate(rate)
                .run(duration, (number, due) -> new Span(due, workload.performUntilDone(first + number, retry)));
        offered += commands.size();
        Span offering = commands.stream().reduce(Span::with).orElseThrow();
        var chains = new HashMap<String, Span>();
        awaitRest(
                message -> chains.merge(TopicReader.header(message, "ce_correlationid"), spanOf(message), Span::with));
        var after = usage.get();
        // A chain that began later, as by a schedule, is no part of this round's work.
        chains.remove("");
        chains.values().removeIf(chain -> chain.from().isAfter(offering.to().plus(Round.USUAL)));
        var times = new LinkedHashMap<String, List<Duration>>();
        times.put("from its due time to the command's end", lengths(commands));
        if (!chains.isEmpty()) {
            times.put("from its first message to its last", lengths(chains.values()));
        }
        Instant limit = commands.getLast().from().plus(Round.USUAL);
        // A chain's last message may still wait for a consumer that answers nothing, such as a read model.
        long unconsumed = rate * limit.until(lastLag).toMillis() / 1_000;
        long late =
                Collections.max(List.of(endingAfter(limit, commands), endingAfter(limit, chains.values()), unconsumed));
        Span whole = chains.values().stream().reduce(offering.with(new Span(offering.from(), lastLag)), Span::with);
        int throughput = Round.throughput(commands.size(), offering.from(), whole.to());
        return new Round(rate, commands.size(), 0, 0, late, throughput, times, before, after);
    }

    @Override
    public int conclude(PrintStream out) throws InterruptedException {
        if (retry.unanswered() > 0) {
            out.printf("%s commands failed, and were run again%n", retry.unanswered());
        }
        return Verdict.report(workload.check(), out);
    }

    private void awaitRest(Consumer<ConsumerRecord<String, String>> observer) throws InterruptedException {
        List<String> busy = rest.await(time -> lastLag = time).complaints();
        if (!busy.isEmpty()) {
            throw new PlatformException("the platform does not come to rest: " + String.join(", ", busy));
        }
        workload.collectMessages(observer);
    }

    /// Returns the time from a message's place in its outbox to its place in the topic.
    private static Span spanOf(ConsumerRecord<String, String> message) {
        Instant published = Instant.ofEpochMilli(message.timestamp());
        try {
            return new Span(Instant.parse(TopicReader.header(message, "ce_time")), published);
        } catch (DateTimeParseException _) {
            return new Span(published, published);
        }
    }

    private static List<Duration> lengths(Collection<Span> spans) {
        return spans.stream().map(span -> span.from().until(span.to())).toList();
    }

    private static long endingAfter(Instant limit, Collection<Span> spans) {
        return spans.stream().filter(span -> span.to().isAfter(limit)).count();
    }
}
