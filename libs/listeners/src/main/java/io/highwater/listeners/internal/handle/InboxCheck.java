package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.position.PassedOffsets;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.readmodel.Generation;
import io.highwater.listeners.internal.readmodel.ReadModel;
import io.highwater.listeners.internal.readmodel.ReplayedHeader;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.outbox.Inbox;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.dao.ConcurrencyFailureException;

/// Decides which messages of one turn reach the handlers, and stores their inbox rows.
///
/// | the inbox | the group's position | result |
/// |---|---|---|
/// | has the message | | duplicate |
/// | has it from before a replay | | replayed |
/// | lacks it | has passed it, and rows of that age have expired | duplicate, or replayed if a replay awaits it |
/// | lacks it | otherwise | new |
///
/// Thread-safety: the worker's thread.
public final class InboxCheck {
    private final String group;
    private final HandlerContext context;
    private final TurnHandler.Work work;
    private final PassedOffsets passed;
    private final Optional<ReadModel> readModel;
    private PassedOffsets.Reread reread;

    public InboxCheck(
            String group,
            HandlerContext context,
            TurnHandler.Work work,
            PassedOffsets passed,
            Optional<ReadModel> readModel) {
        this.group = group;
        this.context = context;
        this.work = work;
        this.passed = passed;
        this.readModel = readModel;
        this.reread = passed.none();
    }

    /// Must be called before the transaction. The record of a dead letter is behind the position, but is not finished.
    void prepare(List<Delivery> deliveries) {
        readModel.ifPresent(model -> model.prepareTenant(work.generation()));
        if (!work.isRedrive() && deliveries.stream().anyMatch(Delivery::once)) {
            lookUp(() -> reread = passed.among(work.records()));
        }
    }

    /// Must be the first step of the transaction.
    ///
    /// @throws io.highwater.listeners.internal.readmodel.ReplayBegunException if the records are obsolete
    Admitted admit(List<Delivery> deliveries) {
        var generation = readModel.map(model -> model.enter(work.generation()));
        Predicate<Delivery> isAwaited = delivery ->
                generation.filter(it -> it.awaits(delivery.record())).isPresent();
        var once = deliveries.stream().filter(Delivery::once).toList();

        // A forgotten message gets no new row, which would keep a redrive of its dead letter from the handler.
        Predicate<Delivery> isSkipped =
                once.stream().allMatch(isAwaited) ? _ -> false : forgotten().and(isAwaited.negate());
        var accepted = context.inbox()
                .acceptAll(
                        group,
                        once.stream()
                                .filter(isSkipped.negate())
                                .map(InboxCheck::identityOf)
                                .toList(),
                        work.generation());
        // The clean-up may have deleted a row since the last look, so the answer counts only after the insert.
        var isForgotten = accepted.unknown().isEmpty() ? isSkipped : forgotten();

        var admitted = new Admitted(
                !reread.isEmpty() && generation.filter(Generation::isReplaying).isEmpty());
        for (var delivery : deliveries) {
            if (context.commands().isWithdrawnAhead(group, delivery)) {
                admitted.duplicate(delivery);
            } else if (!delivery.once()) {
                admitted.open(delivery, false);
            } else if (isSkipped.test(delivery)) {
                repeated(delivery, admitted);
            } else if (accepted.replayed().remove(identityOf(delivery))) {
                admitted.open(delivery, true);
            } else if (!accepted.unknown().remove(identityOf(delivery))) {
                repeated(delivery, admitted);
            } else if (!isForgotten.test(delivery)) {
                admitted.open(delivery, work.isRedrive() && ReplayedHeader.isOn(delivery.record(), group));
            } else if (isAwaited.test(delivery)) {
                admitted.open(delivery, !generation.orElseThrow().wasDeadLetter(delivery.record()));
            } else {
                throw new ConcurrencyFailureException("the inbox row of %s has just expired"
                        .formatted(delivery.envelope().position()));
            }
        }
        return admitted;
    }

    /// Must be called for each failure, before its record can become a dead letter. Returns that
    /// failure, or an outage if
    /// it cannot tell whether the dead letter needs the [ReplayedHeader].
    public RecordFailure noted(RecordFailure failure) {
        var record = work.records().getFirst();
        var mayBecomeLetter = work.records().size() == 1 && !work.isRedrive() && !failure.concernsAll();
        try {
            if (mayBecomeLetter
                    && readModel.filter(model -> model.replays(record)).isPresent()) {
                lookUp(() -> {
                    if (passed.among(List.of(record)).forgotten().test(record)) {
                        ReplayedHeader.addTo(record, group);
                    }
                });
            }
            return failure;
        } catch (RuntimeException e) {
            return new RecordFailure(RecordFailure.Kind.OUTAGE, e);
        }
    }

    private void lookUp(Runnable queries) {
        context.transactions().timeout().run(group, "the lookup of its position", queries);
    }

    private Predicate<Delivery> forgotten() {
        var isForgotten = reread.forgotten();
        return delivery -> isForgotten.test(delivery.record());
    }

    private void repeated(Delivery delivery, Admitted admitted) {
        context.commands().repeated(delivery.envelope());
        admitted.duplicate(delivery);
    }

    private static Inbox.Identity identityOf(Delivery delivery) {
        return Inbox.Identity.of(delivery.envelope());
    }
}
