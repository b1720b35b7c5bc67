package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.RawConnection;
import io.highwater.broker.compatibility.tool.Outcome;
import io.highwater.broker.compatibility.tool.ToolRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// Runs cases against one cluster.
final class Player implements AutoCloseable {
    private final Side side;
    private final GroupMembers members;
    private RawConnection session;

    Player(Side side) {
        this.side = side;
        members = new GroupMembers(side);
    }

    /// Runs the case and returns its [Answer].
    List<String> play(Case asked) throws IOException, InterruptedException {
        return Answer.of(side, run(asked), asked.isOrdered());
    }

    private Outcome run(Case asked) throws IOException, InterruptedException {
        switch (asked.tool()) {
            case "write-file" ->
                Files.writeString(side.workDirectory().resolve(asked.arguments().getFirst()), side.fill(asked.input()));
            case "stop" -> member(asked).stop();
            case "start" -> member(asked).start();
            case "ask" -> {
                return RawRequests.ask(side, asked.arguments(), side.fill(asked.input()));
            }
            case "in-session" -> {
                if (session == null) {
                    session = new RawConnection(side.member(1).address());
                }
                return RawRequests.askOn(session, asked.arguments(), side.fill(asked.input()));
            }
            default -> {
                return runTool(asked);
            }
        }
        return new Outcome(0, "", "");
    }

    private Member member(Case asked) {
        return side.member(Integer.parseInt(asked.arguments().getFirst()));
    }

    private Outcome runTool(Case asked) throws InterruptedException {
        var tool = Tools.named(asked.tool());
        return tool.isPresent()
                ? ToolRunner.run(
                        tool.get().mainClass(), tool.get().arguments(side, asked.arguments()), side.fill(asked.input()))
                : members.act(asked.tool(), asked.arguments());
    }

    @Override
    public void close() throws IOException, InterruptedException {
        members.close();
        if (session != null) {
            session.close();
        }
    }
}
