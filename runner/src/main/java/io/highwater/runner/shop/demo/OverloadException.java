package io.highwater.runner.shop.demo;

import io.highwater.runner.PlatformException;

/// Thrown when admission control rejects an order. Nothing was stored.
public final class OverloadException extends PlatformException {
    OverloadException(String message) {
        super(message);
    }
}
