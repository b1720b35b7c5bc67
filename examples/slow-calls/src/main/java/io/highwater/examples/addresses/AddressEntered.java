package io.highwater.examples.addresses;

import io.highwater.contracts.MessageType;

/// Its key is the customer, whose latest address must win.
@MessageType(AddressEntered.TYPE)
record AddressEntered(String customer, String address) {
    static final String TOPIC = "addresses";
    static final String TYPE = "AddressEntered.v1";
}
