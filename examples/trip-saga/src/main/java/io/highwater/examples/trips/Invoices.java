package io.highwater.examples.trips;

/// Stores the agency's invoices. They are in the same database as the sagas, so a local step can write them.
interface Invoices {
    void write(Trip trip);
}
