package io.highwater.broker.server;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.ForwardingLogFile;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SystemDisk;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/// A real disk with fault injection for opening, reading, writing and forcing files.
public final class TroubledDisk extends ForwardingDisk {
    public static final int FOR_EVER = Integer.MAX_VALUE;

    private final AtomicInteger failures = new AtomicInteger();
    private volatile Trouble trouble = new Trouble(0, _ -> false, TroubledDisk::ioError);

    private record Trouble(int times, Predicate<Path> where, Function<Path, RuntimeException> error) {}

    public TroubledDisk() {
        super(new SystemDisk());
    }

    public static RuntimeException ioError(Path file) {
        return new DirectoryFaultException("use", file, 0, new IOException("Input/output error"));
    }

    /// Matches any file operation that has the class on its call stack.
    public static Predicate<Path> by(Class<?> caller) {
        return by(caller.getSimpleName());
    }

    /// Matches by simple class name, for a package-private caller.
    public static Predicate<Path> by(String caller) {
        return _ -> StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith("." + caller)));
    }

    public void fail(int times, Predicate<Path> where, Function<Path, RuntimeException> error) {
        failures.set(0);
        trouble = new Trouble(times, where, error);
    }

    public void heal() {
        trouble = new Trouble(0, _ -> false, TroubledDisk::ioError);
    }

    /// Returns the number of operations that have failed since [#fail].
    public int failures() {
        return failures.get();
    }

    private synchronized void use(Path file) {
        Trouble now = trouble;
        if (failures.get() < now.times() && now.where().test(file)) {
            failures.incrementAndGet();
            throw now.error().apply(file);
        }
    }

    @Override
    public void force(Path file) {
        use(file);
        super.force(file);
    }

    @Override
    public void forceDirectory(Path directory) {
        use(directory);
        super.forceDirectory(directory);
    }

    @Override
    public LogFile openDirect(Path file) {
        return open(file);
    }

    @Override
    public LogFile open(Path file) {
        use(file);
        return new ForwardingLogFile(super.open(file)) {
            @Override
            public int read(ByteBuf target, long position, int length) {
                use(file);
                return super.read(target, position, length);
            }

            @Override
            public void write(ByteBuf source, long position) {
                use(file);
                super.write(source, position);
            }
        };
    }
}
