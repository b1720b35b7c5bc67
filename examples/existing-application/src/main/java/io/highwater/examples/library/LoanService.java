package io.highwater.examples.library;

import io.highwater.outbox.Outbox;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// The code that uses Highwater: publishes events through the outbox, and handles [BookLent] exactly once.
@RestController
class LoanService {
    private final BookRepository books;
    private final Outbox outbox;

    LoanService(BookRepository books, Outbox outbox) {
        this.books = books;
        this.outbox = outbox;
    }

    @PostMapping("/books/{bookId}/loans/{reader}")
    @Transactional
    public int lend(@PathVariable long bookId, @PathVariable String reader) {
        var left = books.existing(bookId).lend();
        outbox.append("loans", reader, new BookLent(bookId, reader));
        return left;
    }

    @DeleteMapping("/books/{bookId}/loans/{reader}")
    @Transactional
    public void takeBack(@PathVariable long bookId, @PathVariable String reader) {
        var book = books.existing(bookId);
        book.takeBack(reader);
        books.save(book);
    }

    @KafkaListener(groupId = "readers", topics = "loans")
    void on(BookLent loan) {
        books.existing(loan.bookId()).note(loan.reader());
    }
}
