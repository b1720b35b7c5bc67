package io.highwater.broker.simulation;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Runs blocking code on virtual threads that the simulation schedules. A thread runs until it blocks, and resumes as a
/// separate event. The broker's blocking code therefore runs unchanged, one thread at a time, in an order that depends
/// only on the seed.
///
/// The JDK has no public API to set a virtual thread's scheduler, so this requires `--add-opens
/// java.base/java.lang=ALL-UNNAMED`.
final class Fibers {
    private static final MethodHandle NEW_VIRTUAL_THREAD = newVirtualThread();

    private final VirtualTime time;
    private final Consumer<String> onIntrusion;
    private final Thread carrier = Thread.currentThread();

    /// @param onIntrusion called when a thread outside the simulation wakes a fiber, which is not reproducible
    Fibers(VirtualTime time, Consumer<String> onIntrusion) {
        this.time = time;
        this.onIntrusion = onIntrusion;
    }

    private static MethodHandle newVirtualThread() {
        try {
            var method = Class.forName("java.lang.ThreadBuilders")
                    .getDeclaredMethod("newVirtualThread", Executor.class, String.class, int.class, Runnable.class);
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "simulations need a JDK 25 that runs with --add-opens java.base/java.lang=ALL-UNNAMED", e);
        }
    }

    /// Starts `work` on a new fiber, which is never resumed once the incarnation has ended.
    ///
    /// @param work must not throw
    void start(ProcessIncarnation incarnation, String name, Runnable work) {
        Executor scheduler = next -> {
            Thread waker = Thread.currentThread();
            if (waker.equals(carrier) || waker.isVirtual()) {
                time.after(0, () -> incarnation.run(null, next));
            } else if (!incarnation.isOver()) {
                // JDK timers and monitors cause this. Use a shard's timer or a ReentrantLock instead.
                onIntrusion.accept("%s was woken by %s".formatted(name, waker.getName()));
            }
        };
        try {
            ((Thread) NEW_VIRTUAL_THREAD.invoke(scheduler, name, 0, work)).start();
        } catch (Throwable e) {
            throw new IllegalStateException("a virtual thread could not be started", e);
        }
    }

    /// Suspends the calling fiber for a period of virtual time.
    void sleepNs(long ns) {
        Thread here = Thread.currentThread();
        if (!here.isVirtual()) {
            throw new IllegalStateException("only a fiber may wait");
        }
        var awake = new boolean[1];
        time.after(ns, () -> {
            awake[0] = true;
            LockSupport.unpark(here);
        });
        while (!awake[0]) {
            LockSupport.park(this);
        }
    }

    void sleepMs(long ms) {
        sleepNs(ms * VirtualTime.NS_PER_MS);
    }

    /// Waits for a result, and rethrows a runtime failure unwrapped.
    static <T> T await(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /// Fails a future with `late` unless it completes within `ms` of virtual time.
    void limit(CompletableFuture<?> answer, long ms, RuntimeException late) {
        VirtualTime.Happening timeout = time.afterMs(ms, () -> answer.completeExceptionally(late));
        CompletionStage<?> done = answer;
        done.whenComplete((_, _) -> timeout.callOff());
    }
}
