package io.highwater.examples.library;

import io.highwater.contracts.MessageType;

/// A reader has taken a copy home.
@MessageType("BookLent.v1")
record BookLent(long bookId, String reader) {}
