package io.highwater.examples.trips;

/// What a saga knows from its start on.
record Trip(String id, String destination, long priceCents) {}
