package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Moved;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HistoryReplayerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Saga<String> SAGA = new Saga<>(new UUID(1, 1), "key", "");

    private record Done() {}

    private record Declined() {}

    private final SagaMachine<String> machine = new SagaMachine<>(SagaDefinition.of("trip", 1, String.class)
            .step(Step.compensatable("flight", refusable(), exchange()))
            .step(Step.compensatable("hotel", refusable(), exchange()))
            .step(Step.pivot("pay", refusable().onReply(Done.class, (data, _) -> data + "paid")))
            .step(Step.retriable("mail", exchange()))
            .rejection(exchange().notSkippable("ends the saga"))
            .repliesOn("replies")
            .build());

    @Test
    void atAnyPointOfARunTheReplayAwaitsTheSameCommandsWithTheSameData() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var sent = new HashSet<UUID>();
            var replies = new HashMap<UUID, Object>();
            var saga = SAGA;
            var moved = machine.start(saga, START);
            while (true) {
                moved.commands().forEach(command -> sent.add(command.id()));
                saga = moved.sagaAfter(saga);
                var state = moved.state();

                var replayed = (Moved) machine.replay(
                        SAGA,
                        new SagaHistory(START, sent, replies, state.failure()),
                        "olga",
                        "restored",
                        START.plusSeconds(86_400));

                assertThat(replayed.state().status()).as("seed %s", seed).isEqualTo(state.status());
                assertThat(replayed.state().failure()).isEqualTo(state.failure());
                assertThat(replayed.sagaAfter(SAGA).data()).isEqualTo(saga.data());
                assertThat(replayed.commands())
                        .extracting(Decision.Command::id)
                        .containsExactlyElementsOf(state.awaitedCommands(SAGA.id()));
                if (state.status().isFinal()) {
                    break;
                }
                moved = next(saga, state, random, replies);
            }
        }
    }

    private Moved next(Saga<String> saga, SagaState state, Random random, Map<UUID, Object> replies) {
        var awaited = state.awaiting().getFirst();
        var isLast = awaited.leg() == Leg.REJECTION || awaited.step().equals("mail");
        var choice = random.nextInt(8);
        if (choice == 0) {
            return machine.on(saga, state, new SagaEvent.CancelRequested("no"), START);
        }
        if (choice == 1 && !isLast) {
            return (Moved)
                    machine.operate(saga, state, new Operation(Operation.Action.SKIP_STEP, "olga", "done"), START);
        }
        var command = CommandIds.of(saga.id(), awaited.leg(), awaited.step());
        Object reply = choice == 2 && !isLast && awaited.leg() == Leg.ACTION ? new Declined() : new Done();
        replies.put(command, reply);
        return machine.on(saga, state, new SagaEvent.Replied(reply, command), START);
    }

    private static Exchange<String> exchange() {
        return Exchange.<String>ask("commands", Exchange.Ask::data, Done.class).skippable();
    }

    private static Exchange<String> refusable() {
        return exchange().orRefusal(Declined.class, _ -> new Failure("DECLINED", ""));
    }
}
