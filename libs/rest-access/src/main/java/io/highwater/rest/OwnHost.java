package io.highwater.rest;

/// A bean that declares a host name that the service advertises, and accepts regardless of `highwater.rest.hosts`.
public record OwnHost(String name) {}
