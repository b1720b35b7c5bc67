/// A node's configuration under Kafka's key names, validated as a whole before anything is opened. This package parses
/// the properties and the environment variables that hold settings.
@NullMarked
package io.highwater.broker.server.config;

import org.jspecify.annotations.NullMarked;
