package io.highwater.examples.library;

import io.highwater.contracts.Externalized;

/// Domain event of [Book]: a copy was returned. The event is appended to the outbox when the book is saved.
@Externalized(topic = "loans", key = "reader")
record BookReturned(long bookId, String reader) {}
