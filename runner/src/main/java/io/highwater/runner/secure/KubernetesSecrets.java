package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Ports;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Stores a [Secrets] folder in Kubernetes. The Secret `keys` holds the files that cannot be regenerated. Each process
/// gets a Secret of its own name, derived from `keys`, with only the files that it needs.
public record KubernetesSecrets(Secrets secrets, KubernetesApi api) {
    private static final String KEYS = "keys";
    private static final List<String> KEPT =
            List.of(Secrets.PASSWORDS, Tokens.KEY, Certificates.STORE, Certificates.AUTHORITY, Certificates.BROKER);

    /// A server that the platform brings along, unless the user has one.
    public enum Server {
        KAFKA,
        POSTGRES
    }

    /// Populates the folder and the Secrets. Repeated calls change no key and no password.
    ///
    /// @param external the servers that are the user's own
    /// @throws PlatformException if the platform's keys are lost, or Kubernetes rejects a request
    public void ensure(Set<Server> external) throws InterruptedException {
        boolean hasBrokers = !external.contains(Server.KAFKA);
        Map<String, byte[]> kept = api.read(KEYS);
        restore(kept);
        secrets.secure();
        new Certificates(secrets, List.of("*.%s.svc".formatted(api.namespace()))).ensure();
        if (hasStartedBefore()) {
            refuseNewKeys(kept);
        }
        new ProcessSettings(secrets, hasBrokers ? List.of("CONTAINERS") : List.of()).write(true);

        // The keys are stored first, so that no process starts with a password that could be lost.
        publish(KEYS, KEPT);
        publish(Ports.REDIS, List.of(ProcessSettings.REDIS));
        if (hasBrokers) {
            publish("broker", List.of(ProcessSettings.BROKER, Certificates.BROKER));
        }
        if (!external.contains(Server.POSTGRES)) {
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

    /// Checks the Redis Secret, which every platform has and which is written right after `keys`.
    private boolean hasStartedBefore() throws InterruptedException {
        return !api.read(Ports.REDIS).isEmpty();
    }

    /// Throws if keys of an existing platform are missing, except the token key: deleting that revokes all tokens.
    private void refuseNewKeys(Map<String, byte[]> kept) {
        for (String file : List.of(Secrets.PASSWORDS, Certificates.AUTHORITY)) {
            if (!kept.containsKey(file)) {
                throw lost(file);
            }
        }
        if (!kept.containsKey(Certificates.STORE) && secrets.has(Certificates.STORE)) {
            throw lost(Certificates.STORE);
        }
        // A certificate from the user's own authority cannot be reissued here.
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
