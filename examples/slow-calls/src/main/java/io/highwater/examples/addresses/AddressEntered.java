package io.highwater.examples.addresses;

import io.highwater.contracts.MessageType;

/// Event: a customer entered an address. The key is the customer, so that the latest address is applied last.
@MessageType(AddressEntered.TYPE)
record AddressEntered(String customer, String address) {
    static final String TOPIC = "addresses";
    static final String TYPE = "AddressEntered.v1";
}
