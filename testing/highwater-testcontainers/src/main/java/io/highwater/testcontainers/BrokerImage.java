package io.highwater.testcontainers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.PullResponseItem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/// The broker's image, which is checked before a container is created. Testcontainers would retry a missing image for
/// two minutes, and then not explain how to get it.
///
/// @param name the image's name on the Docker engine
record BrokerImage(String name) {
    private static final int PULL_LIMIT_S = 120;

    static BrokerImage of(DockerImageName name) {
        return new BrokerImage(ImageNameSubstitutor.instance().apply(name).asCanonicalNameString());
    }

    /// Returns the image's entry point, pulling the image if necessary.
    ///
    /// @throws IllegalStateException if the image is missing and cannot be pulled, or has no entry point
    List<String> entryPoint(DockerClient engine) {
        var found = inspect(engine).or(() -> {
            var problem = pull(engine);
            return Optional.of(inspect(engine).orElseThrow(() -> missing(problem)));
        });
        var words = found.orElseThrow();
        if (words.isEmpty()) {
            throw new IllegalStateException(
                    "image %s has no entry point: it is not the Highwater broker's".formatted(name));
        }
        return words;
    }

    private Optional<List<String>> inspect(DockerClient engine) {
        try {
            var config = engine.inspectImageCmd(name).exec().getConfig();
            var entryPoint = config == null ? null : config.getEntrypoint();
            return Optional.of(entryPoint == null ? List.of() : List.of(entryPoint));
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    private String pull(DockerClient engine) {
        var pull = engine.pullImageCmd(name).exec(new Pull());
        try {
            return pull.awaitCompletion(PULL_LIMIT_S, TimeUnit.SECONDS)
                    ? pull.problem
                    : "it took longer than %s s".formatted(PULL_LIMIT_S);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    private IllegalStateException missing(String problem) {
        return new IllegalStateException("""
            there is no image %s on this Docker engine, and it cannot be pulled (%s). In Highwater's repository, \
            this builds it: docker build --target broker --tag %s .\
            """.formatted(name, problem, name));
    }

    /// Records the error of a pull. Docker's own callback would also log it with a stack trace.
    private static final class Pull extends ResultCallback.Adapter<PullResponseItem> {
        private volatile String problem = "no registry has it";

        @Override
        public void onError(Throwable failure) {
            problem = String.valueOf(failure.getMessage()).strip();
            onComplete();
        }
    }
}
