package io.highwater.outbox.internal.testing;

import io.highwater.outbox.RecordingOutbox;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/// Resets each [RecordingOutbox] bean before a test method, since tests share their context.
final class RecordingOutboxTestExecutionListener extends AbstractTestExecutionListener {
    /// Orders this listener before the one that begins the test transaction and calls `@BeforeTransaction` methods.
    private static final int ORDER = 3_900;

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext()
                    .getBeansOfType(RecordingOutbox.class, false, false)
                    .values()
                    .forEach(RecordingOutbox::reset);
        }
    }
}
