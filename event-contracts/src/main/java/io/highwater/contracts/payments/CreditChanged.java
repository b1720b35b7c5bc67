package io.highwater.contracts.payments;

import io.highwater.contracts.MessageType;

/// A customer's credit changed. Published on [io.highwater.contracts.Topics#PAYMENT_EVENTS]. The available credit is
/// `limitCents - authorizedCents - capturedCents`.
@MessageType("CreditChanged.v1")
public record CreditChanged(String userId, long limitCents, long authorizedCents, long capturedCents) {}
