package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.generator.DeploymentGenerator;
import io.highwater.runner.topology.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "deployment",
        header = "Writes Kubernetes manifests, alerts and dashboards for the services of services.yml.",
        description = {
            "",
            "Run it again after a change to the list. Your own changes belong in infrastructure/kubernetes/overlays, which"
                    + " it keeps: see docs/projects.md.",
            ""
        })
final class NewDeploymentCommand extends PlatformCommand {
    @Override
    public Integer call() {
        DeploymentGenerator generator = generator(highwater());
        boolean isFirst = !generator.hasWritten();
        List<Path> written = write(generator);
        if (!isFirst) {
            System.out.println(written.isEmpty() ? "the deployment is up to date" : "updated:");
            written.forEach(file -> System.out.println("  " + generator.root().relativize(file)));
            return 0;
        }
        System.out.printf("""
            wrote %s; in %s:
              ./highwater images && mvn package && docker compose build     # then bring the images to the cluster
              kubectl apply -k infrastructure/kubernetes/overlays/bundled   # or external, for your own Kafka and PostgreSQL
              kubectl apply -k infrastructure/kubernetes/monitoring         # Prometheus and Grafana, if you want them
              kubectl -n %s rollout status deployments,statefulsets
            """, generator.root().resolve("infrastructure"), generator.root(), generator.name());
        return 0;
    }

    static DeploymentGenerator generator(Highwater highwater) {
        Path installation = highwater.installation().root();
        return new DeploymentGenerator(
                installation, Project.current().map(Project::root).orElse(installation));
    }

    static List<Path> write(DeploymentGenerator generator) {
        try {
            return generator.write();
        } catch (IOException e) {
            throw new PlatformException("cannot write the deployment: " + e, e);
        }
    }
}
