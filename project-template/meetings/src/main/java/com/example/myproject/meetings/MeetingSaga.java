package com.example.myproject.meetings;

import com.example.myproject.contracts.MeetingsMessages;
import com.example.myproject.contracts.MeetingsMessages.MeetingChanged;
import com.example.myproject.contracts.MeetingsMessages.State;
import com.example.myproject.contracts.VenueMessages;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.saga.SagaEnded;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Local;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/// Announces a meeting, books its venue and confirms it. If the venue refuses, the meeting is called off.
@Configuration(proxyBeanMethods = false)
class MeetingSaga {
    static final String TYPE = "meeting";
    private static final Logger LOG = LoggerFactory.getLogger(MeetingSaga.class);

    /// The saga's data, which is passed to each step and stored as JSON.
    record Data(UUID meetingId, int seats) {}

    private final MeetingRepository meetings;
    private final Outbox outbox;

    MeetingSaga(MeetingRepository meetings, Outbox outbox) {
        this.meetings = meetings;
        this.outbox = outbox;
    }

    /// To add, remove or move steps, define a new version. Keep this bean until its sagas have ended.
    @Bean
    SagaDefinition<Data> meetingVersion1() {
        return SagaDefinition.of(TYPE, 1, Data.class)
                .step(changeTo("announce", State.ANNOUNCED)
                        .compensatedBy(ask -> change(ask.data().meetingId(), State.CALLED_OFF)))
                .step(bookVenue())
                .step(changeTo("confirm", State.CONFIRMED))
                .repliesOn(VenueMessages.REPLIES)
                .build();
    }

    private Local<Data> changeTo(String step, State state) {
        return Step.local(step, ask -> {
            change(ask.data().meetingId(), state);
            return ask.data();
        });
    }

    private static Step<Data> bookVenue() {
        Exchange<Data> book = Exchange.ask(
                VenueMessages.COMMANDS,
                ask -> new VenueMessages.Book(
                        ask.sagaId(), ask.data().meetingId(), ask.data().seats()),
                VenueMessages.Booked.class);
        return Step.compensatable(
                "book-venue",
                book.orRefusal(VenueMessages.Refused.class, refused -> new Failure("NO_VENUE", refused.detail())),
                Exchange.ask(
                        VenueMessages.COMMANDS,
                        ask -> new VenueMessages.Cancel(ask.sagaId()),
                        VenueMessages.Cancelled.class));
    }

    /// Calls off the meeting if its saga was cancelled or expired before the first step, when no compensation runs.
    @EventListener
    void on(SagaEnded saga) {
        if (saga.type().equals(TYPE)) {
            meetings.findById(UUID.fromString(saga.businessKey()))
                    .filter(meeting -> meeting.getState() == State.REQUESTED)
                    .ifPresent(meeting -> change(meeting.getId(), State.CALLED_OFF));
        }
    }

    /// Changes the meeting's state and appends its event, in the transaction that completes the step.
    private void change(UUID id, State state) {
        meetings.findById(id).orElseThrow().changeTo(state);
        outbox.append(MeetingsMessages.EVENTS, id.toString(), new MeetingChanged(id, state));
        AfterCommit.run(() -> LOG.info("meeting {} is {}", id, state));
    }
}
