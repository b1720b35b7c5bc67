package io.highwater.console.saga;

import java.util.Optional;

/// Links certain sagas to a more specific page than the generic saga page.
public interface SagaLinks {
    /// Returns the path of the saga's specific page, if it has one.
    Optional<String> pageOf(String service, String type, String businessKey);
}
