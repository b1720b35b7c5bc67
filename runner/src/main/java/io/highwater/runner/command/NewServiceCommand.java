package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.generator.AddedService;
import io.highwater.runner.generator.DeploymentGenerator;
import io.highwater.runner.generator.ProjectGenerator;
import io.highwater.runner.generator.ServiceGenerator;
import io.highwater.runner.generator.ServiceName;
import io.highwater.runner.topology.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "service",
        header = "Writes a service of your own, and adds it to the project or checkout.",
        description = {
            "",
            "It has an entity, a migration, a route, an outbox event, a listener, a saga step with its compensation,"
                    + " and a test: see docs/services.md.",
            ""
        })
final class NewServiceCommand extends PlatformCommand {
    @Parameters(paramLabel = "NAME", description = "Such as courier or gift-cards.")
    private String name = "";

    @Option(
            names = "--dir",
            paramLabel = "PATH",
            description = "Writes a Maven project of its own into this folder, and leaves the checkout as it is.")
    private @Nullable Path folder;

    @Override
    public Integer call() {
        var service = new ServiceName(name);
        Path installation = highwater().installation().root();
        Optional<Path> project = Project.current().map(Project::root);
        if (folder != null && project.isPresent()) {
            throw new PlatformException("--dir writes a service for the platform of Highwater's checkout, so call it"
                    + " there. Without --dir, the service becomes a module of " + project.get());
        }
        try {
            if (folder != null) {
                writeProject(
                        new ServiceGenerator(installation, service),
                        folder.toAbsolutePath().normalize());
            } else if (project.isPresent()) {
                addToProject(new ProjectGenerator(installation, project.get()), service);
            } else {
                addToCheckout(new ServiceGenerator(installation, service));
            }
            return 0;
        } catch (IOException e) {
            throw new PlatformException("cannot write %s: %s".formatted(name, e), e);
        }
    }

    private void addToCheckout(ServiceGenerator generator) throws IOException {
        report(generator.checkout(), generator.addModule(), "docker compose up --build --wait");
        System.out.printf(
                "its events are in the topic %s_events; %s/README.md names its parts and its test%n",
                generator.name().database(), name);
    }

    private void addToProject(ProjectGenerator generator, ServiceName service) throws IOException {
        report(generator.folder(), generator.addService(service), "mvn package && docker compose up --build --wait");
        System.out.println("its messages are in contracts; no saga has its step yet");
    }

    private void report(Path root, AddedService added, String compose) {
        System.out.printf("wrote %s, and added it to:%n", root.resolve(name));
        added.changed().forEach(file -> System.out.println("  " + root.relativize(file)));
        added.byHand()
                .forEach(text -> System.out.println(
                        "\nfound no insertion point for the following text, so add it yourself to " + text));
        updateDeployment();
        System.out.printf("""

            stop the platform if it runs, and try:
              ./highwater up --light          # or: %s
              ./highwater logs %s
              curl localhost:%s/bookings
            """, compose, name, added.port());
    }

    private void updateDeployment() {
        DeploymentGenerator deployment = NewDeploymentCommand.generator(highwater());
        try {
            if (deployment.hasWritten()) {
                NewDeploymentCommand.write(deployment);
                System.out.println("updated infrastructure/kubernetes");
            }
        } catch (PlatformException e) {
            System.out.println("\ninfrastructure/kubernetes lacks the service, because " + e.getMessage());
        }
    }

    private static void writeProject(ServiceGenerator generator, Path project) throws IOException {
        generator.writeProject(project);
        System.out.printf("""
            wrote %s

            install Highwater's libraries once, in %s:
              mvn -Punchecked -Dmaven.javadoc.skip -pl libs/bom,service-template -am install
            then 'mvn verify' in the project runs its test; its README.md says how it joins a running platform
            """, project, generator.checkout());
    }
}
