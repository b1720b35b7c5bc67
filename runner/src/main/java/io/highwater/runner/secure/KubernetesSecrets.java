package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Ports;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Keeps a folder of [Secrets] in Kubernetes. The Secret `keys` has what cannot be made again. From it, each process
/// gets a Secret with its own name and with no more than it needs.
public record KubernetesSecrets(Secrets secrets, KubernetesApi api) {
    private static final String KEYS = "keys";
    private static final List<String> KEPT =
            List.of(Secrets.PASSWORDS, Tokens.KEY, Certificates.STORE, Certificates.AUTHORITY, Certificates.BROKER);

    /// Fills the folder and the Secrets. Repeating it changes no key and no password.
    ///
    /// @param isBundled whether the brokers and PostgreSQL are the platform's own
    /// @throws PlatformException if the platform has lost its keys, or Kubernetes refuses
    public void ensure(boolean isBundled) throws InterruptedException {
        Map<String, byte[]> kept = api.read(KEYS);
        restore(kept);
        secrets.generatePasswords();
        new Certificates(secrets, List.of("*.%s.svc".formatted(api.namespace()))).ensure();
        if (hasStartedBefore()) {
            refuseNewKeys(kept);
        }
        new ProcessSettings(secrets, isBundled ? List.of("CONTAINERS") : List.of()).write(true);

        // First, so that no process starts with a password that is not kept.
        publish(KEYS, KEPT);
        publish(Ports.REDIS, List.of(ProcessSettings.REDIS));
        if (isBundled) {
            publish("broker", List.of(ProcessSettings.BROKER, Certificates.BROKER));
            api.write(
                    Ports.POSTGRES,
                    Map.of("password", secrets.password("postgres.postgres").getBytes(UTF_8)));
        }
        for (Account account : Account.all()) {
            if (!account.process().equals(Ports.CONNECT) && !account.service().external()) {
                publish(account.process(), List.of(ProcessSettings.of(account.process())));
            }
        }
    }

    private void restore(Map<String, byte[]> kept) {
        for (String file : KEPT) {
            Optional.ofNullable(kept.get(key(file)))
                    .ifPresentOrElse(content -> secrets.write(file, content), () -> secrets.remove(file));
        }
    }

    /// Every platform has a Secret for Redis, and it is the first after `keys`.
    private boolean hasStartedBefore() throws InterruptedException {
        return !api.read(Ports.REDIS).isEmpty();
    }

    /// A new key for tokens is allowed: removing it is the way to void all tokens.
    private void refuseNewKeys(Map<String, byte[]> kept) {
        for (String file : List.of(Secrets.PASSWORDS, Certificates.AUTHORITY)) {
            if (!kept.containsKey(file)) {
                throw lost(file);
            }
        }
        if (!kept.containsKey(Certificates.STORE) && secrets.has(Certificates.STORE)) {
            throw lost(Certificates.STORE);
        }
        // Only the user can issue a certificate again that came from the user's own authority.
        if (!kept.containsKey(key(Certificates.BROKER))
                && !Arrays.equals(kept.get(Certificates.AUTHORITY), secrets.bytes(Certificates.AUTHORITY))) {
            throw lost(key(Certificates.BROKER));
        }
    }

    private static PlatformException lost(String file) {
        return new PlatformException(
                "the Secret '%s' is missing, or lacks %s. New keys would lock the platform out: restore it from a backup"
                        .formatted(KEYS, file));
    }

    private void publish(String secret, List<String> files) throws InterruptedException {
        api.write(
                secret,
                files.stream().filter(secrets::has).collect(Collectors.toMap(KubernetesSecrets::key, secrets::bytes)));
    }

    private static String key(String file) {
        return file.substring(file.indexOf('/') + 1);
    }
}
