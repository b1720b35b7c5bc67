package io.highwater.saga.benchmarks.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Customer {
    @Id
    String userId;

    long authorizedCents;
    long capturedCents;
}
