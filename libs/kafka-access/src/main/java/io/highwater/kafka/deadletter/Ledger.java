package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.internal.Scan;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The state of dead letters, as the operators' decisions and the applications' results give it. It does not depend
/// on the order between the two topics.
///
/// ```
///          redrive                handled, skipped
/// waiting ────────► requested ───────────────────────► settled
///  │  ▲                 │ │                              ▲ ▲
///  │  └─────────────────┘ └────────── discard ───────────┘ │
///  │  failed, overtaken, refused                           │
///  └───────────────────────────────── discard ─────────────┘
/// ```
///
/// Thread-safety: none.
public final class Ledger {

    private final Set<String> topics;
    private final Map<DeadLetterId, State> states = new HashMap<>();
    private final Map<DeadLetterId, RedriveRequest> requests = new HashMap<>();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();

    private static final class State {
        private int requestedRound;
        private long discardedUpToMs = Long.MIN_VALUE;
        private long redrivenUpToMs = Long.MIN_VALUE;
        private @Nullable RedriveResult result;

        int answeredRound() {
            return result == null ? 0 : result.round();
        }
    }

    /// @param topics the dead letter topics whose notes are kept
    public Ledger(Collection<String> topics) {
        this.topics = Set.copyOf(topics);
    }

    /// Reads the notes that are new since the last call.
    ///
    /// @throws TimeoutException if they cannot be read in time. The next call continues
    public Ledger catchUp(Scan scan) {
        // With the results first, no answered request is ever held in memory.
        for (var topic : List.of(DeadLetterTopics.RESULTS, DeadLetterTopics.AUDIT)) {
            var ranges = new HashMap<>(scan.wholeOf(List.of(topic)));
            if (ranges.entrySet().stream()
                    .anyMatch(each -> nextOffsets.getOrDefault(each.getKey(), 0L)
                            > each.getValue().end())) {
                // The topic was deleted since, or the cluster is another.
                states.clear();
                requests.clear();
                nextOffsets.clear();
                return catchUp(scan);
            }
            ranges.replaceAll(
                    (id, whole) -> whole.within(new Scan.Range(nextOffsets.getOrDefault(id, 0L), whole.end())));
            var left = scan.read(ranges, note -> {
                add(note);
                return true;
            });
            ranges.forEach((id, range) ->
                    nextOffsets.put(id, left.containsKey(id) ? left.get(id).start() : range.end()));
            if (!left.isEmpty()) {
                throw new TimeoutException(topic + " could not be read in time");
            }
        }
        return this;
    }

    private void add(ConsumerRecord<byte[], byte[]> note) {
        var key = note.key() == null ? "" : new String(note.key(), UTF_8);
        var id = DeadLetterId.parse(key);
        try {
            if (note.topic().equals(DeadLetterTopics.RESULTS)) {
                id.ifPresent(it -> add(it, parse(note, RedriveResult.class)));
            } else if (id.isPresent()) {
                add(id.get(), parse(note, Decision.class));
            } else if (topics.stream().anyMatch(key::startsWith)) {
                // Up to 1.1, a note had the dead letter's position as its key, and was written once all was done.
                var state = stateOf(DeadLetterId.ofPlace(key));
                state.redrivenUpToMs = Math.max(state.redrivenUpToMs, note.timestamp());
            }
        } catch (JacksonException | IllegalArgumentException e) {
            // An unreadable note decides nothing, so its dead letter stays visible.

        }
    }

    private static <T> T parse(ConsumerRecord<byte[], byte[]> note, Class<T> type) {
        return Optional.ofNullable(note.value())
                .map(json -> JsonMapper.shared().readValue(json, type))
                .orElseThrow(IllegalArgumentException::new);
    }

    static ProducerRecord<byte[], byte[]> note(String topic, DeadLetterId id, Record content) {
        return new ProducerRecord<>(
                topic, id.toString().getBytes(UTF_8), JsonMapper.shared().writeValueAsBytes(content));
    }

    private void add(DeadLetterId id, Decision decision) {
        if (topics.stream().noneMatch(topic -> topic.equals(decision.topic()))) {
            return;
        }
        var state = stateOf(id);
        var request = decision.request();
        if (request == null) {
            state.discardedUpToMs = Math.max(state.discardedUpToMs, decision.failedAtMs());
        } else if (request.round() >= state.requestedRound) {
            state.requestedRound = request.round();
            requests.put(id, request);
        }
        dropEndedRequest(id, state);
    }

    private void add(DeadLetterId id, RedriveResult result) {
        if (!topics.contains(result.topic())) {
            return;
        }
        var state = stateOf(id);
        // After a rebalance, two instances can answer the same round. A success is final.
        var standing = state.result;
        if (standing == null
                || result.round() > standing.round()
                || (result.round() == standing.round() && !standing.outcome().isSuccess())) {
            state.result = result;
        }
        dropEndedRequest(id, state);
    }

    private void dropEndedRequest(DeadLetterId id, State state) {
        var request = requests.get(id);
        if (request != null
                && (request.round() <= state.answeredRound() || request.failedAtMs() <= state.discardedUpToMs)) {
            requests.remove(id);
        }
    }

    private State stateOf(DeadLetterId id) {
        return states.computeIfAbsent(id, _ -> new State());
    }

    /// Whether the dead letter was redriven or discarded, so that it waits no more.
    boolean isSettled(DeadLetter letter) {
        return isSettled(letter.id(), letter.failedAtMs());
    }

    boolean isSettled(DeadLetterId id, long failedAtMs) {
        var state = states.get(id);
        return state != null
                && (failedAtMs <= Math.max(state.discardedUpToMs, state.redrivenUpToMs)
                        || resultOf(id)
                                .filter(result -> result.outcome().settles() && failedAtMs <= result.failedAtMs())
                                .isPresent());
    }

    /// Whether the dead letter was discarded, and never took effect.
    boolean isDiscarded(DeadLetterId id) {
        var state = states.get(id);
        return state != null && state.discardedUpToMs != Long.MIN_VALUE && !hasSucceeded(id);
    }

    boolean hasSucceeded(DeadLetterId id) {
        return resultOf(id).filter(result -> result.outcome().isSuccess()).isPresent();
    }

    /// Returns the answer to the latest redrive. A result without a request is ignored: any service can write one.
    public Optional<RedriveResult> resultOf(DeadLetterId id) {
        return Optional.ofNullable(states.get(id))
                .filter(state -> state.answeredRound() == state.requestedRound)
                .map(state -> state.result);
    }

    /// Whether no operator has ever acted on these topics.
    boolean isEmpty() {
        return states.isEmpty();
    }

    int nextRound(DeadLetterId id) {
        var state = states.get(id);
        return state == null ? 1 : Math.max(state.requestedRound, state.answeredRound()) + 1;
    }

    /// Returns a view of the requests that no application has answered yet.
    public Map<DeadLetterId, RedriveRequest> requests() {
        return Collections.unmodifiableMap(requests);
    }
}
