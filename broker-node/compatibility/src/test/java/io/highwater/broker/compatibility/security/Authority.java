package io.highwater.broker.compatibility.security;

import io.highwater.broker.compatibility.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// A root and an intermediate CA, created with `openssl`. Each issued `NAME.pem` holds a key and its certificate chain.
record Authority(Path directory) {
    static final String PASSWORD = "store-secret";

    private static final String NEW_KEY = "req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1";

    static Authority create(Path directory) throws Exception {
        var authority = new Authority(Files.createDirectories(directory));
        authority.openssl(NEW_KEY + " -x509 -subj /CN=root -keyout @root.key -out @root.crt");
        authority.sign("intermediate", "/CN=intermediate", "root", 2, "basicConstraints=critical,CA:true");
        return authority;
    }

    String file(String name) {
        return directory.resolve(name).toString();
    }

    /// @param days validity period; with 0, the certificate expires within a second
    String issue(String name, String commonName, int days) throws Exception {
        sign(name, "/O=shop/CN=" + commonName, "intermediate", days, "subjectAltName=DNS:localhost,IP:127.0.0.1");
        return join(name + ".pem", name + ".key", name + ".crt", "intermediate.crt");
    }

    String join(String target, String... parts) throws IOException {
        var text = new StringBuilder();
        for (String part : parts) {
            text.append(Files.readString(directory.resolve(part)));
        }
        return Files.writeString(directory.resolve(target), text).toString();
    }

    String pkcs12(String name) throws Exception {
        openssl("pkcs12 -export -in @%s.pem -out @%s.p12 -passout pass:%s".formatted(name, name, PASSWORD));
        return file(name + ".p12");
    }

    /// Returns the output of `openssl s_client` for a listener.
    String inspect(String address, String options) throws Exception {
        return run("s_client -connect %s -CAfile @root.crt -verify_hostname localhost %s".formatted(address, options))
                .output();
    }

    private void sign(String name, String subject, String issuer, int days, String extension) throws Exception {
        Files.writeString(directory.resolve("extensions"), extension);
        openssl(NEW_KEY + " -subj %s -keyout @%s.key -out @request".formatted(subject, name));
        openssl(
                "x509 -req -in @request -CA @%s.crt -CAkey @%s.key -CAcreateserial -days %s -extfile @extensions -out @%s.crt"
                        .formatted(issuer, issuer, days, name));
    }

    /// Runs `openssl`. An argument `@name` refers to a file in the CA's directory.
    void openssl(String arguments) throws Exception {
        run(arguments).succeeded();
    }

    private Command run(String arguments) throws Exception {
        return Command.installed(
                "",
                Map.of(),
                Stream.of(("openssl " + arguments).split(" "))
                        .map(word -> word.startsWith("@") ? file(word.substring(1)) : word)
                        .toList());
    }
}
