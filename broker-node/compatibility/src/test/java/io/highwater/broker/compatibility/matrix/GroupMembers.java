package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.tool.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs consumers for the tools to inspect. Implements the commands `join GROUP TOPIC [PROTOCOL]`, which waits for the
/// partition assignment, and `leave GROUP`.
final class GroupMembers implements AutoCloseable {
    private final Side side;
    private final Map<String, GroupMember> members = new HashMap<>();

    GroupMembers(Side side) {
        this.side = side;
    }

    Outcome act(String verb, List<String> arguments) throws InterruptedException {
        String group = arguments.getFirst();
        switch (verb) {
            case "join" ->
                members.put(
                        group,
                        GroupMember.join(
                                side, group, arguments.get(1), arguments.size() > 2 ? arguments.get(2) : "classic"));
            case "leave" -> leave(group);
            default -> throw new IllegalArgumentException("neither a tool nor a step: " + verb);
        }
        return new Outcome(0, "", "");
    }

    private void leave(String group) throws InterruptedException {
        GroupMember member = members.remove(group);
        if (member == null) {
            throw new IllegalArgumentException("no case has joined the group " + group);
        }
        member.leave();
    }

    @Override
    public void close() throws InterruptedException {
        for (GroupMember member : members.values()) {
            member.leave();
        }
    }
}
