package com.example.myproject.meetings;

import io.highwater.outbox.web.Text;
import io.highwater.saga.Sagas;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.net.URI;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MeetingController {
    record Request(
            @NotBlank @Text(max = 200) String title,
            @Positive int seats) {}

    private final MeetingRepository meetings;
    private final Sagas sagas;

    MeetingController(MeetingRepository meetings, Sagas sagas) {
        this.meetings = meetings;
        this.sagas = sagas;
    }

    /// Stores the meeting and starts its saga, in one transaction.
    @PostMapping("/meetings")
    @Transactional
    ResponseEntity<Meeting> request(@Valid @RequestBody Request request) {
        Meeting meeting = meetings.save(new Meeting(request.title()));
        UUID id = meeting.getId();
        sagas.start(MeetingSaga.TYPE, id.toString(), new MeetingSaga.Data(id, request.seats()));
        return ResponseEntity.created(URI.create("/meetings/" + id)).body(meeting);
    }

    @GetMapping("/meetings/{id}")
    ResponseEntity<Meeting> meeting(@PathVariable UUID id) {
        return ResponseEntity.of(meetings.findById(id));
    }
}
