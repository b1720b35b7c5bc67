package io.highwater.broker.compatibility.tool;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Redirects the standard streams for tools that run in this process. The streams are replaced once and forward to the
/// current tool's buffers, because some tools cache the first streams that they get.
final class Console {
    private final PrintStream originalOut = System.out;
    private final PrintStream originalErr = System.err;
    private final InputStream originalIn = System.in;
    private final Forward out = new Forward(originalOut);
    private final Forward err = new Forward(originalErr);

    Console() {
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    /// Starts capturing standard output and error, and provides `input` as standard input.
    Recording record(String input) {
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        var recording = new Recording(new ByteArrayOutputStream(), new ByteArrayOutputStream());
        out.target = recording.out;
        err.target = recording.err;
        return recording;
    }

    /// Discards further output, as if the tool's process had exited.
    void mute() {
        out.target = OutputStream.nullOutputStream();
        err.target = OutputStream.nullOutputStream();
    }

    /// Restores the original streams.
    void release() {
        out.target = originalOut;
        err.target = originalErr;
        System.setIn(originalIn);
    }

    record Recording(ByteArrayOutputStream out, ByteArrayOutputStream err) {
        Outcome ended(int exitCode) {
            return new Outcome(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    private static final class Forward extends OutputStream {
        private volatile OutputStream target;

        private Forward(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int value) throws IOException {
            target.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            target.flush();
        }
    }
}
