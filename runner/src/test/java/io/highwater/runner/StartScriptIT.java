package io.highwater.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `./highwater` without its executable bit and in a path with a space. Maven and the JDKs are stubs.
class StartScriptIT {
    private Path home = Path.of("");
    private String script = "highwater";
    private Path workingDirectory = Path.of("").toAbsolutePath();

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        home = Files.createDirectory(folder.toRealPath().resolve("my home"));
        Files.writeString(home.resolve("highwater"), Files.readString(Path.of("../highwater")));
        Files.copy(Path.of("../services.yml"), home.resolve("services.yml"));
        program("bin/mvn", "echo \"Maven runs on $JAVA_HOME.\"; printf '<%s>' \"$@\"; exit 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_HOME", "JDK_25_HOME", "JAVA25_HOME", "JAVA_HOME_25_ARM64"})
    void mavenGetsTheJdkThatAVariableNames(String variable) throws Exception {
        Path jdk = java("jdk", "25.0.1", "javac");

        assertThat(up(Map.of(variable, jdk.toString()))).contains("Maven runs on " + jdk + ".");
    }

    @Test
    void theFolderOfAMacOsBundleIsEnough() throws Exception {
        Path jdk = java("bundle/Contents/Home", "25", "javac");

        assertThat(up(Map.of("JAVA_HOME", home.resolve("bundle").toString()))).contains("Maven runs on " + jdk + ".");
    }

    @ParameterizedTest
    @CsvSource({"21.0.9, javac", "25.0.1, keytool"})
    void aJdkBehindAVersionManagerReplacesAnOlderOneOrARuntime(String version, String tool) throws Exception {
        Path unfit = java("unfit", version, tool);
        Path jdk = java("managed", "25.0.1", "javac");
        program("bin/java", "echo '    java.home = %s' >&2".formatted(jdk));

        assertThat(up(Map.of("JAVA_HOME", unfit.toString()))).contains("Maven runs on " + jdk + ".");
    }

    @Test
    void mavenGetsItsArgumentsUnchanged() throws Exception {
        Path jdk = java("jdk", "25.0.1", "javac");

        assertThat(run(Map.of("JAVA25_HOME", jdk.toString()), "mvn", "-Dname=a b", "verify")
                        .lines())
                .containsExactly("Maven runs on " + jdk + ".", "<-Dname=a b><verify>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--data broker up", "--data=d --port-offset 100 --port console=1 up", "--data d new service"})
    void optionsBeforeTheCommandDoNotSkipTheBuild(String line) throws Exception {
        var variables = Map.of("JAVA_HOME", java("jdk", "25.0.1", "javac").toString());
        program("runner/target/runner.jar", "");
        Files.setLastModifiedTime(home.resolve("runner/target/runner.jar"), FileTime.from(Instant.EPOCH));
        program("pom.xml", "");

        assertThat(run(variables, line.split(" "))).contains("Maven runs");
    }

    @Test
    void anEditOfTheListBuildsOnlyAModuleWhoseJarIsOld() throws Exception {
        var variables = Map.of("JAVA_HOME", java("jdk", "25.0.1", "javac").toString());
        program("jdk/bin/java", "echo \"runs with $HIGHWATER_SERVICES_FILE\"");
        var built = Instant.parse("2020-01-01T00:00:00Z");
        for (String file : List.of(
                "runner/target/runner.jar",
                "runner/application-host/target/application-host.jar",
                "broker-node/server/target/broker-server.jar",
                "visits/pom.xml",
                "visits/target/visits.jar",
                "target/highwater.built")) {
            program(file, "runner,broker-node/server,runner/application-host,");
            Files.setLastModifiedTime(home.resolve(file), FileTime.from(built));
        }
        Path list = Files.writeString(home.resolve("services.yml"), "visits: {port: 8050}\n");

        assertThat(up(variables)).contains("runs with " + list).doesNotContain("Maven");

        Files.setLastModifiedTime(home.resolve("visits/target/visits.jar"), FileTime.from(built.minusSeconds(1)));

        assertThat(up(variables)).contains("Maven runs");
    }

    @Test
    void aProjectIsFoundFromItsSubfoldersAndBuiltOnlyAfterAChange() throws Exception {
        var variables = Map.of("JAVA_HOME", java("jdk", "25.0.1", "javac").toString());
        program("jdk/bin/java", "echo \"runs in $HIGHWATER_PROJECT\"");
        program("bin/mvn", """
            case $* in
              *-Doutput=*) for last; do :; done; echo "$HOME/m2" >"${last#*=}" ;;
              *) touch visits/target/visits.jar ;;
            esac
            """);
        program("infrastructure/project.sh", Files.readString(Path.of("../infrastructure/project.sh")));
        program("programs/runner.jar", "");
        program("libraries/io/highwater/a.jar", "");
        program("clinic/pom.xml", "<highwater.version>");
        program("clinic/services.yml", "visits: {port: 8050}");
        program("clinic/visits/pom.xml", "");
        program("clinic/visits/target/classes/A.class", "");
        program("clinic/visits/src/main/java/data/A.java", "");
        Path project = home.resolve("clinic");
        workingDirectory = project.resolve("visits/src");

        assertThat(up(variables)).contains("building " + project, "runs in " + project);
        assertThat(home.resolve("m2/io/highwater/a.jar")).exists();
        assertThat(project.resolve("highwater").toRealPath()).isEqualTo(home.resolve("highwater"));
        assertThat(project.resolve("visits/target/classes")).doesNotExist();
        assertThat(up(variables)).doesNotContain("building");

        workingDirectory = home;
        script = "clinic/highwater";

        assertThat(run(variables, "down")).contains("runs in " + project);
        assertThat(run(variables, "install") + up(variables)).contains("building");

        var later = FileTime.from(Instant.now().plusSeconds(60));
        Files.setLastModifiedTime(project.resolve("visits/src/main/java/data/A.java"), later);

        assertThat(up(variables)).contains("building");
    }

    @Test
    void aServiceIsBuiltOnlyAfterAChangeAndKeepsItsJarIfThatFails() throws Exception {
        var variables = Map.of("JAVA_HOME", java("jdk", "25.0.1", "javac").toString());
        program("bin/mvn", "echo half >visits/target/visits.jar; exit 1");
        program("visits/src/main/java/A.java", "");
        program("visits/target/visits.jar", "whole");
        Path jar = home.resolve("visits/target/visits.jar");
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(60)));

        assertThat(run(variables, "build-service", "visits")).isEmpty();

        Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));

        assertThat(run(variables, "build-service", "visits")).contains("the build failed");
        assertThat(jar).content().endsWith("whole");
        assertThat(run(variables, "build-service", "visits")).contains("the build failed");
    }

    @Test
    void aSecondStartIsRefusedBeforeTheBuild() throws Exception {
        var variables = Map.of("JAVA_HOME", java("jdk", "25.0.1", "javac").toString());
        program("runner.jar", "read line");
        Process runner = new ProcessBuilder("sh", home.resolve("runner.jar").toString()).start();
        Path data = home.resolve("my data");
        Files.writeString(Files.createDirectories(data.resolve("run")).resolve("runner.pid"), runner.pid() + "\n");
        try {
            assertThat(run(variables, "up", "--data", data.toString()))
                    .contains("already")
                    .doesNotContain("Maven");
        } finally {
            runner.destroyForcibly().waitFor();
        }

        assertThat(run(variables, "up", "--data", data.toString())).contains("Maven runs");
    }

    private Path java(String name, String version, String tool) throws IOException {
        program(name + "/bin/java", "");
        program(name + "/bin/" + tool, "");
        Files.writeString(home.resolve(name + "/release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
        return home.resolve(name);
    }

    private void program(String name, String commands) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + commands);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String up(Map<String, String> variables) throws IOException, InterruptedException {
        return run(variables, "up");
    }

    private String run(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        var process = new ProcessBuilder("bash", home.resolve(script).toString())
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        process.command().addAll(List.of(arguments));
        process.environment().clear();
        process.environment().put("HOME", home.toString());
        process.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        process.environment().putAll(variables);
        assertThat(process.start().waitFor(2, TimeUnit.MINUTES)).isTrue();
        return Files.readString(output);
    }
}
