package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.secure.KubernetesApi;
import io.highwater.runner.secure.KubernetesSecrets;
import io.highwater.runner.secure.KubernetesSecrets.Server;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.secure.Users;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The equivalent of `up --secure` in a pod: creates the Secrets, waits for PostgreSQL and the brokers, which start
/// with them, and creates their users.
@Command(name = "secure-kubernetes", header = "Secures the platform in this pod's namespace.", hidden = true)
final class SecureKubernetesCommand extends PlatformCommand {
    private static final URI API_SERVER = URI.create("https://kubernetes.default.svc");
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Option(
            names = "--external",
            arity = "0..1",
            split = ",",
            fallbackValue = "KAFKA,POSTGRES",
            description = "The servers that are your own, and have their users; both by default.")
    private Set<Server> external = EnumSet.noneOf(Server.class);

    @Override
    public Integer call() throws InterruptedException {
        Secrets secrets = highwater().directory().secrets();
        new KubernetesSecrets(secrets, new KubernetesApi(API_SERVER, SERVICE_ACCOUNT)).ensure(external);
        System.out.println("the Secrets are written");
        return new Retry(TIMEOUT).ask(() -> createUsers(secrets));
    }

    private int createUsers(Secrets secrets) throws InterruptedException {
        var users = new Users(secrets);
        try {
            if (!external.contains(Server.POSTGRES)) {
                users.inPostgres("postgres:5432", secrets.password("postgres.postgres"));
                System.out.println("PostgreSQL has its databases and users");
            }
            if (!external.contains(Server.KAFKA)) {
                users.inKafka("broker-1:9092,broker-2:9092,broker-3:9092");
                System.out.println("the brokers have their users");
            }
        } catch (PlatformException e) {
            System.out.println("waiting: " + e.getMessage());
            throw e;
        }
        return 0;
    }
}
