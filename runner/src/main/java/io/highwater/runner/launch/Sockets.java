package io.highwater.runner.launch;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Connects to ports on which a process may not be listening yet.
///
/// If the OS picks the target port as the ephemeral port, TCP connects the socket to itself, and the process cannot
/// bind it. Clients that cannot detect this are therefore used only after [#listens] succeeds.
final class Sockets {
    private static final int TIMEOUT_MS = 2_000;

    private Sockets() {}

    static boolean listens(String host, int port) {
        try (var _ = connect(new InetSocketAddress(host, port))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static Socket connect(InetSocketAddress address) throws IOException {
        return connect(new Socket(), address);
    }

    /// Connects the socket, and closes it on failure.
    static Socket connect(Socket socket, InetSocketAddress address) throws IOException {
        try {
            socket.connect(address, TIMEOUT_MS);
            if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
                // A reset frees the port at once; a normal close leaves it in TIME_WAIT for a minute.
                socket.setSoLinger(true, 0);
                throw new ConnectException("nothing listens on " + address);
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
