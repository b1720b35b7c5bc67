package io.highwater.notification.channel.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SharedStatementTest {
    @Test
    void thoseThatComeDuringARunShareTheNextOne() {
        var answer = new CompletableFuture<Boolean>();
        var statement = new SharedStatement<String, String>(names -> {
            answer.join();
            return String.join("", names);
        });
        var calls = new ArrayList<FutureTask<String>>();
        for (var name : List.of("a", "b", "c")) {
            calls.add(new FutureTask<>(() -> statement.run(name)));
            var caller = Thread.ofPlatform().start(calls.getLast());
            await().until(() -> caller.getState() == Thread.State.WAITING);
        }

        answer.complete(true);

        assertThat(calls).extracting(call -> call.get()).containsExactly("a", "bc", "bc");
    }

    @Test
    void aFailureReachesTheCallerAsItIs() {
        var failure = new IllegalStateException("down");
        var statement = new SharedStatement<String, String>(_ -> {
            throw failure;
        });

        assertThatThrownBy(() -> statement.run("a")).isSameAs(failure);
    }
}
