package io.highwater.examples.loans;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.Outbox;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Lends a book to one reader at a time. The loan ends when the return box reports the book.
@Service
class Loans {
    private final JdbcClient database;
    private final Outbox outbox;

    Loans(JdbcClient database, Outbox outbox) {
        this.database = database;
        this.outbox = outbox;
    }

    /// @throws org.springframework.dao.DuplicateKeyException if the book is lent already
    @Transactional
    public void lend(String book, String reader) {
        outbox.append("loans", book, new BookLent(book, reader));
        database.sql("INSERT INTO loan VALUES (?, ?)").params(book, reader).update();
    }

    @KafkaListener(groupId = "loans", topics = "return-box")
    public void on(BookScanned scanned) {
        var book = scanned.book();
        if (database.sql("DELETE FROM loan WHERE book = ?").param(book).update() > 0) {
            outbox.append("loans", book, new BookReturned(book));
        }
    }

    @MessageType("BookLent.v1")
    record BookLent(String book, String reader) {}

    @MessageType("BookReturned.v1")
    record BookReturned(String book) {}

    @MessageType("BookScanned.v1")
    record BookScanned(String book) {}
}
