package io.highwater.testing.internal.server;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.PullResponseItem;

/// Records the error of an image pull. Docker's own callback would log a stack trace, although a failed pull is only a
/// reason to run without a container.
final class PullCallback extends ResultCallback.Adapter<PullResponseItem> {
    private volatile String problem = "";

    /// Returns the error message, or an empty string if there was no error.
    String problem() {
        return problem;
    }

    @Override
    public void onNext(PullResponseItem item) {
        var detail = item.getErrorDetail();
        if (detail != null && detail.getMessage() != null) {
            problem = detail.getMessage();
        }
    }

    @Override
    public void onError(Throwable failure) {
        problem = Engine.innermost(failure);
        onComplete();
    }
}
