package io.highwater.runner.command;

import io.highwater.runner.secure.ProcessSettings;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.secure.Users;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs the two steps of `up --secure` for the Compose profile `secure`: before and after the infrastructure starts.
@Command(name = "secure-containers", header = "Secures the platform of docker compose.", hidden = true)
final class SecureContainersCommand extends PlatformCommand {
    @Option(names = "--users", description = "Creates users and ACLs; without it, writes the secrets.")
    private boolean users;

    @Override
    public Integer call() throws InterruptedException {
        Secrets secrets = highwater().directory().secrets();
        if (users) {
            new Users(secrets).inPostgres("postgres:5432", System.getenv().getOrDefault("POSTGRES_PASSWORD", ""));
            new Users(secrets).inKafka(KafkaClusterOptions.OF_CONTAINERS);
        } else {
            secrets.secure();
            new ProcessSettings(secrets, List.of("CONTAINERS", "MACHINE")).write(true);
        }
        return 0;
    }
}
