package io.highwater.examples.library;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// The application's original code: REST with lazy loading, and a plain-text Kafka template and listener.
@RestController
class LibraryController {
    private final BookRepository books;
    private final KafkaTemplate<String, String> kafka;
    private volatile String notice = "";

    LibraryController(BookRepository books, KafkaTemplate<String, String> kafka) {
        this.books = books;
        this.kafka = kafka;
    }

    @GetMapping("/books/{id}/readers")
    List<String> readers(@PathVariable long id) {
        return books.existing(id).readers();
    }

    @PostMapping("/notice")
    void announce(@RequestBody Notice notice) {
        kafka.send("notices", notice.text()).join();
    }

    @KafkaListener(groupId = "desk", topics = "notices")
    void on(ConsumerRecord<String, String> announced) {
        notice = announced.value();
    }

    @GetMapping("/notice")
    Notice notice() {
        return new Notice(notice);
    }

    record Notice(String text) {}
}
