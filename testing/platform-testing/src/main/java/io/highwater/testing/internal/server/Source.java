package io.highwater.testing.internal.server;

import io.highwater.testing.TestServer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Chooses between a container and embedded binaries, and prints the choice and its reason for each server.
public final class Source {
    private final String kind;
    private final String image;
    private final Function<String, Engine.Offer> engine;
    private final ServerPreference preference;
    private final Consumer<String> output;

    /// @param kind         the server's name in the output
    /// @param name         the `NAME` in `highwater.test.NAME.image`, which overrides the image
    /// @param defaultImage the image that the platform itself uses
    public Source(String kind, String name, String defaultImage) {
        this(
                kind,
                ServerPreference.setting("highwater.test.%s.image".formatted(name))
                        .orElse(defaultImage),
                Engine.ofThisMachine()::offer,
                ServerPreference.ofThisRun(),
                System.out::println);
    }

    Source(
            String kind,
            String image,
            Function<String, Engine.Offer> engine,
            ServerPreference preference,
            Consumer<String> output) {
        this.kind = kind;
        this.image = image;
        this.engine = engine;
        this.preference = preference;
        this.output = output;
    }

    /// Starts one server.
    ///
    /// @param container starts the server from the named image
    /// @throws IllegalStateException if containers are required but unavailable
    public TestServer start(Function<String, TestServer> container, Supplier<TestServer> embedded) {
        if (preference == ServerPreference.EMBEDDED) {
            return embedded("that is what highwater.test.servers asks for", embedded);
        }
        return switch (engine.apply(image)) {
            case Engine.Offer.Ready(String whose) -> inContainer(whose, container, embedded);
            case Engine.Offer.Unavailable(String reason) -> without(reason, embedded);
        };
    }

    private TestServer inContainer(
            String whose, Function<String, TestServer> container, Supplier<TestServer> embedded) {
        try {
            var server = container.apply(image);
            say("container %s of %s".formatted(image, whose));
            return server;
        } catch (RuntimeException e) {
            if (preference == ServerPreference.CONTAINERS) {
                throw e;
            }
            return without("%s did not start in a container: %s".formatted(image, Engine.innermost(e)), embedded);
        }
    }

    private TestServer without(String reason, Supplier<TestServer> embedded) {
        if (preference == ServerPreference.CONTAINERS) {
            throw new IllegalStateException(
                    "highwater.test.servers asks for %s in a container, but %s".formatted(kind, reason));
        }
        return embedded(reason, embedded);
    }

    private TestServer embedded(String reason, Supplier<TestServer> embedded) {
        var server = embedded.get();
        say("embedded binaries, because " + reason);
        return server;
    }

    private void say(String choice) {
        output.accept("[test servers] %s: %s".formatted(kind, choice));
    }
}
