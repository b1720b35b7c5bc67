package io.highwater.runner.shop.demo;

/// Thrown when an order has an unexpected outcome. The message states the expected and the actual result.
public final class DemoException extends RuntimeException {
    public DemoException(String message) {
        super(message);
    }
}
