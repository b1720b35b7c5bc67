package io.highwater.build.summary;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces Maven's log of each goal by one line for each module, and prints the [Summary] last. Warnings and errors of
/// plugins are still logged.
///
/// Thread-safety: Maven calls it from the threads that build modules side by side.
public final class BuildLog extends AbstractExecutionListener {
    private static final Logger LOG = LoggerFactory.getLogger(BuildLog.class);

    private final MavenSession session;
    private final Path checkout;
    private final List<ModuleResult> results = new CopyOnWriteArrayList<>();

    /// The current goal of each module that is being built.
    private final Map<Path, String> goals = new ConcurrentSkipListMap<>();

    private BuildLog(MavenSession session) {
        this.session = session;
        this.checkout = session.getCurrentProject().getBasedir().toPath();
    }

    /// Does nothing if the build runs with `--debug`.
    public static void install(MavenSession session) {
        if (LOG.isDebugEnabled()) {
            return;
        }
        var log = new BuildLog(session);
        session.getRequest().setExecutionListener(log);
        // Maven prints its errors and advice after the last event. The hook's group must outlive that of exec:java.
        ThreadGroup maven = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(maven, log::printFailures));
    }

    @Override
    public void mojoStarted(ExecutionEvent event) {
        MojoExecution execution = event.getMojoExecution();
        goals.put(folder(event.getProject()), goal(execution));
        // A goal on the command line, such as dependency:tree, is run for its output.
        if (execution.getSource() == MojoExecution.Source.LIFECYCLE) {
            String logger = execution.getMojoDescriptor().getImplementation();
            System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log." + logger, "warn");
        }
    }

    @Override
    public void projectSucceeded(ExecutionEvent event) {
        LOG.info(finish(event.getProject(), Optional.empty()).line());
    }

    @Override
    public void projectFailed(ExecutionEvent event) {
        Exception failure = event.getException();
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        LOG.error(finish(event.getProject(), Optional.of(message)).line());
    }

    @Override
    public void sessionEnded(ExecutionEvent event) {
        Summary.counts(results, session.getProjects().size()).forEach(LOG::info);
        Summary.checksLeftOut(session.getTopLevelProject().getProperties()).forEach(LOG::info);
        var time = Duration.between(start(), Instant.now());
        String took = "%s min %s s".formatted(time.toMinutes(), time.toSecondsPart());
        if (session.getResult().hasExceptions()) {
            LOG.error("BUILD FAILURE after {}", took);
        } else {
            LOG.info("BUILD SUCCESS in {}", took);
        }
    }

    private ModuleResult finish(MavenProject project, Optional<String> failure) {
        Path folder = folder(project);
        goals.remove(folder);
        var tests = Reports.read(checkout, Path.of(project.getBuild().getDirectory()), start());
        var result = new ModuleResult(
                folder,
                Duration.ofMillis(session.getResult().getBuildSummary(project).getTime()),
                tests,
                FullTier.left(Path.of(project.getBuild().getTestSourceDirectory()), tests),
                failure);
        results.add(result);
        return result;
    }

    private void printFailures() {
        Summary.failures(results).forEach(System.out::println);
        goals.forEach((folder, goal) -> System.out.println("Interrupted: %s, in %s".formatted(folder, goal)));
    }

    private Instant start() {
        return session.getStartTime().toInstant();
    }

    private Path folder(MavenProject project) {
        Path folder = project.getBasedir().toPath();
        return folder.equals(checkout) ? Path.of(".") : checkout.relativize(folder);
    }

    private static String goal(MojoExecution execution) {
        return execution.getArtifactId() + ":" + execution.getGoal();
    }
}
