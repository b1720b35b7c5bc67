package com.example.myproject.meetings;

import com.example.myproject.contracts.MeetingsMessages;
import com.example.myproject.contracts.MeetingsMessages.MeetingChanged;
import io.highwater.outbox.consume.ResetHandler;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// A read model: how many meetings have reached each state. It follows from the events alone, so after a change to it,
/// `./highwater replay meetings-counts` builds it anew. Its group must be among the `groups` in `services.yml`.
@RestController
class MeetingCounts {
    private final JdbcClient jdbc;

    record Count(String state, long meetings) {}

    MeetingCounts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @KafkaListener(groupId = "meetings-counts", topics = MeetingsMessages.EVENTS)
    void on(MeetingChanged event) {
        jdbc.sql("""
                    INSERT INTO meeting_count VALUES (?, 1)
                    ON CONFLICT (state) DO UPDATE SET meetings = meeting_count.meetings + 1\
                    """).param(event.state().name()).update();
    }

    @ResetHandler
    void clear() {
        jdbc.sql("DELETE FROM meeting_count").update();
    }

    @GetMapping("/meeting-counts")
    List<Count> counts() {
        return jdbc.sql("SELECT state, meetings FROM meeting_count")
                .query((row, _) -> new Count(row.getString("state"), row.getLong("meetings")))
                .list();
    }
}
