/// Calls the methods of a typed listener through spring-kafka's adapters, with its filter and interceptors.
@NullMarked
package io.highwater.listeners.internal.adapter;

import org.jspecify.annotations.NullMarked;
