package io.highwater.broker.compatibility.matrix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One side of the comparison: a cluster of one or more nodes.
///
/// @param members the nodes, ordered by id from 1
/// @param workDirectory directory for the files that cases pass to tools
record Side(String name, List<Member> members, Path workDirectory) {
    private static final Pattern PLACE = Pattern.compile("\\{(data|controller|directory)(?:-(\\d))?}");
    private static final Pattern DIRECTORY_ID = Pattern.compile("(?m)^directory\\.id=(.*)$");

    Side {
        members = List.copyOf(members);
    }

    String bootstrapServers() {
        return members.stream().map(Member::address).collect(Collectors.joining(","));
    }

    Member member(int id) {
        return members.get(id - 1);
    }

    /// Replaces the placeholders `{bootstrap}` and `{work}`, and for node N `{data-N}`, `{controller-N}` and
    /// `{directory-N}` (its directory id). Without `-N`, they refer to node 1.
    String fill(String argument) {
        return PLACE.matcher(
                        argument.replace("{bootstrap}", bootstrapServers()).replace("{work}", workDirectory.toString()))
                .replaceAll(place -> {
                    Member member = member(place.group(2) == null ? 1 : Integer.parseInt(place.group(2)));
                    return switch (place.group(1)) {
                        case "data" -> member.data().toString();
                        case "controller" -> member.controllerAddress();
                        default -> directoryId(member);
                    };
                });
    }

    private static String directoryId(Member member) {
        try {
            var properties = DIRECTORY_ID.matcher(Files.readString(member.data().resolve("meta.properties")));
            if (!properties.find()) {
                throw new IllegalStateException("no directory.id in " + member.data());
            }
            return properties.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
