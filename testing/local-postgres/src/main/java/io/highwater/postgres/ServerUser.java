package io.highwater.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// The operating system user that runs PostgreSQL, which refuses to run as root.
enum ServerUser {
    /// The user of this JVM.
    CURRENT,
    /// Root in a user namespace: another uid, but the same files. Docker's default seccomp profile forbids it.
    ROOT_IN_NAMESPACE,
    /// The system account `nobody`, with the capability `dac_override` to access files below `/root`.
    NOBODY;

    private static final int ROOT_ID = 0;
    private static final int NOBODY_ID = 65_534;

    /// Returns the first user that works on this machine and can write to the directory.
    ///
    /// @throws IOException if root cannot switch to another user
    static ServerUser find(Path directory) throws IOException {
        if (!Commands.run(List.of("id", "-u")).equals(String.valueOf(ROOT_ID))) {
            return CURRENT;
        }
        var refusals = new StringJoiner("; ");
        for (ServerUser user : List.of(ROOT_IN_NAMESPACE, NOBODY)) {
            try {
                // initdb needs a user name. In a namespace, root cannot enter other users' private directories.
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

    /// Wraps `program` to run as this user. Each wrapper calls `exec`, so signals reach the program.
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
                                // Without this bit, access(2), which PostgreSQL uses on its binaries, ignores the
                                // capability.
                                "--securebits=+no_setuid_fixup");
                });
        command.addAll(program);
        return command;
    }

    /// Makes this user own the data directory, as PostgreSQL requires. An earlier run may have used the other user.
    void takeOver(Path data) throws IOException {
        switch (this) {
            case CURRENT -> {}
            case ROOT_IN_NAMESPACE -> changeOwner(data, NOBODY_ID, ROOT_ID);
            case NOBODY -> changeOwner(data, ROOT_ID, NOBODY_ID);
        }
    }

    /// Changes the top directory last, so that the next start completes an interrupted change.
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
