package io.highwater.outbox.internal.testing;

/// A marker bean that only Spring Boot's test slices import.
public final class TestSlice {
    TestSlice() {}
}
