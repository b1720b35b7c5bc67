package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.generator.ProjectGenerator;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "project",
        header = "Writes a repository of your own, and installs the libraries that it needs.",
        description = {
            "",
            "It has a service that runs a saga, one that takes part in it, their contracts and tests, and a compose"
                    + " file: see docs/projects.md.",
            ""
        })
final class NewProjectCommand extends PlatformCommand {
    @Parameters(paramLabel = "NAME", description = "Such as clinic or team-events.")
    private String name = "";

    @Option(
            names = "--dir",
            paramLabel = "PATH",
            required = true,
            description = "A new or empty folder, outside that of Highwater.")
    private Path folder = Path.of("");

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description = "The Java package and the Maven group; com.example.NAME by default.")
    private @Nullable String javaPackage;

    @Override
    public Integer call() {
        Path root = folder.toAbsolutePath().normalize();
        Path installation = highwater().installation().root();
        String script;
        try {
            new ProjectGenerator(installation, root).write(name, javaPackage);
            script = link(root, installation.resolve("highwater"));
        } catch (IOException e) {
            throw new PlatformException("cannot write %s: %s".formatted(name, e), e);
        }
        System.out.printf("""
            wrote %s

            to run it:
              cd %s
              %3$s up --light
            then, in a second terminal:
              curl localhost:8050/meetings -H 'Content-Type: application/json' -d '{"title": "Planning", "seats": 8}'
            to run it in Docker instead:
              %3$s images
              mvn package && docker compose up --build --wait
            'mvn verify' runs its tests, and README.md has the rest
            """, root, quoted(root), script);
        return 0;
    }

    /// Links the script into the project if the file system supports links, and returns the command that runs it.
    private static String link(Path project, Path script) throws IOException {
        try {
            Files.createSymbolicLink(project.resolve("highwater"), script);
            return "./highwater";
        } catch (FileSystemException | UnsupportedOperationException _) {
            return quoted(script);
        }
    }

    private static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
