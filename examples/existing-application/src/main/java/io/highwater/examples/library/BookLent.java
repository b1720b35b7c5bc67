package io.highwater.examples.library;

import io.highwater.contracts.MessageType;

/// Event: a reader has borrowed a copy.
@MessageType("BookLent.v1")
record BookLent(long bookId, String reader) {}
