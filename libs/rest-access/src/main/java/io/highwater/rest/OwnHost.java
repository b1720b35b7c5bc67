package io.highwater.rest;

/// As a bean, a name that a service gives out for itself. It answers to it, whatever `highwater.rest.hosts` says.
public record OwnHost(String name) {}
