package io.highwater.console.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;

/// Checks the health of a local process.
final class Probe {
    private static final int TIMEOUT_MS = 1_500;

    private Probe() {}

    /// @param address an `http://…` URL must respond with 200; any other address must accept a TCP connection
    static boolean succeeds(URI address) {
        try {
            return "http".equals(address.getScheme()) ? answers(address) : accepts(address);
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean answers(URI address) throws IOException {
        var connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        try (var body = connection.getInputStream()) {
            body.transferTo(OutputStream.nullOutputStream());
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        }
    }

    private static boolean accepts(URI address) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MS);
            return true;
        }
    }
}
