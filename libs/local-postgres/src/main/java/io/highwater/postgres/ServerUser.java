package io.highwater.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// The user that PostgreSQL runs as. It refuses to run as root.
enum ServerUser {
    /// The user of this JVM.
    CURRENT,
    /// A user namespace takes root's identity away, not its files. Docker's default seccomp profile refuses it.
    ROOT_IN_NAMESPACE,
    /// The system account of that name. It keeps one capability of root, to reach files below `/root`.
    NOBODY;

    private static final int ROOT_ID = 0;
    private static final int NOBODY_ID = 65_534;

    /// The first that works on this machine, and can write to the directory.
    ///
    /// @throws IOException if root cannot become another user
    static ServerUser find(Path directory) throws IOException {
        if (!Commands.run(List.of("id", "-u")).equals(String.valueOf(ROOT_ID))) {
            return CURRENT;
        }
        var refusals = new StringJoiner("; ");
        for (ServerUser user : List.of(ROOT_IN_NAMESPACE, NOBODY)) {
            try {
                // initdb needs the user's name. In a namespace, root cannot pass the closed folders of other users.
                Commands.run(user.command(
                        List.of("sh", "-c", "id -un >/dev/null && test -w \"$1\"", "sh", directory.toString())));
                return user;
            } catch (IOException e) {
                refusals.add(e.getMessage());
            }
        }
        throw new IOException(
                "PostgreSQL does not run as root, and root cannot change its user here (%s). Run this as another user"
                        .formatted(refusals));
    }

    /// Each program in front replaces itself with the next, so signals reach the last.
    List<String> command(List<String> program) {
        var command = new ArrayList<String>(
                switch (this) {
                    case CURRENT -> List.of();
                    case ROOT_IN_NAMESPACE -> List.of("unshare", "-U");
                    case NOBODY ->
                        List.of(
                                "setpriv",
                                "--reuid=" + NOBODY_ID,
                                "--regid=" + NOBODY_ID,
                                "--clear-groups",
                                "--inh-caps=+dac_override",
                                "--ambient-caps=+dac_override",
                                // Otherwise access(2), with which PostgreSQL checks its programs, ignores the
                                // capability.
                                "--securebits=+no_setuid_fixup");
                });
        command.addAll(program);
        return command;
    }

    /// PostgreSQL must own its data. Root may have started it in the other way before.
    void takeOver(Path data) throws IOException {
        switch (this) {
            case CURRENT -> {}
            case ROOT_IN_NAMESPACE -> changeOwner(data, NOBODY_ID, ROOT_ID);
            case NOBODY -> changeOwner(data, ROOT_ID, NOBODY_ID);
        }
    }

    /// The folder itself comes last, so that the next start completes an interrupted change.
    private static void changeOwner(Path folder, int from, int to) throws IOException {
        if (Files.exists(folder) && Files.getAttribute(folder, "unix:uid").equals(from)) {
            try (var files = Files.walk(folder.toRealPath())) {
                for (Path file : files.toList().reversed()) {
                    Files.setAttribute(file, "unix:uid", to, LinkOption.NOFOLLOW_LINKS);
                }
            }
        }
    }
}
