package com.example.myproject.meetings;

import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.Preferences;
import io.highwater.outbox.web.Text;
import io.highwater.saga.Sagas;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MeetingController {
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    record Request(
            @NotBlank @Text(max = 200) String title,
            @Positive int seats) {}

    private final MeetingRepository meetings;
    private final Sagas sagas;

    MeetingController(MeetingRepository meetings, Sagas sagas) {
        this.meetings = meetings;
        this.sagas = sagas;
    }

    /// Stores the meeting and starts its saga, in one transaction, and once for each `Idempotency-Key`. With
    /// `Prefer: wait=N`, the response waits for up to N seconds until the saga has ended.
    @PostMapping("/meetings")
    ResponseEntity<Meeting> request(
            @Valid @RequestBody Request request,
            IdempotencyKey key,
            @RequestHeader(name = "Prefer", defaultValue = "") String prefer) {
        Meeting meeting = key.once(request, Meeting.class, () -> start(request));
        Duration wait = Preferences.waitOf(prefer, MAX_WAIT);
        return ResponseEntity.created(URI.create("/meetings/" + meeting.getId()))
                .body(wait.isZero() ? meeting : afterSaga(meeting.getId(), wait));
    }

    private Meeting start(Request request) {
        Meeting meeting = meetings.save(new Meeting(request.title()));
        UUID id = meeting.getId();
        sagas.start(MeetingSaga.TYPE, id.toString(), new MeetingSaga.Data(id, request.seats()));
        return meeting;
    }

    /// Returns the meeting when its saga has ended, or as it is after the wait. The request's thread is a virtual one.
    private Meeting afterSaga(UUID id, Duration wait) {
        sagas.whenEnded(MeetingSaga.TYPE, id.toString(), MeetingSaga.Data.class, wait)
                .exceptionally(_ -> null)
                .join();
        return meetings.findById(id).orElseThrow();
    }

    @GetMapping("/meetings/{id}")
    ResponseEntity<Meeting> meeting(@PathVariable UUID id) {
        return ResponseEntity.of(meetings.findById(id));
    }
}
