package io.highwater.build.testnames;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/// Surefire's `failIfNoSpecifiedTests` for a whole build. Surefire itself knows one module, so with `-am` it fails
/// either in the first module that lacks the test, or never.
@Mojo(name = "check", threadSafe = true)
public final class CheckMojo extends AbstractMojo {
    @Parameter(defaultValue = "${reactorProjects}", readonly = true)
    private List<MavenProject> modules = List.of();

    /// The value of `-Dtest` or `-Dit.test`.
    @Parameter
    private String names = "";

    @Parameter(defaultValue = "true")
    private boolean failIfNoSpecifiedTests;

    @Parameter(property = "skipTests")
    private boolean skip;

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        if (skip || !failIfNoSpecifiedTests) {
            return;
        }
        var folders = modules.stream()
                .map(module -> Path.of(module.getBuild().getTestSourceDirectory()))
                .toList();
        try {
            List<String> unknown = TestSources.in(folders).unknown(names);
            if (!unknown.isEmpty()) {
                throw new MojoFailureException("No module of this build has the test %s. Check the spelling, and -pl."
                        .formatted(String.join(" or ", unknown)));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new MojoExecutionException("Cannot look for " + names + ": " + e.getMessage(), e);
        }
    }
}
