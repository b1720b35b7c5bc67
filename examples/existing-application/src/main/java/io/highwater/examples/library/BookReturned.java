package io.highwater.examples.library;

import io.highwater.contracts.Externalized;

/// A copy is back on the shelf. A domain event of [Book], which reaches the outbox when the book is saved.
@Externalized(topic = "loans", key = "reader")
record BookReturned(long bookId, String reader) {}
