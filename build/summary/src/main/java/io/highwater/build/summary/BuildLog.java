package io.highwater.build.summary;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.BuildFailure;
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
    private final Map<MavenProject, String> goals = new ConcurrentHashMap<>();

    private BuildLog(MavenSession session) {
        this.session = session;
        this.checkout = session.getCurrentProject().getBasedir().toPath();
    }

    /// Does nothing if the build runs with `--debug`, or if an earlier phase on the command line has installed it.
    public static void install(MavenSession session) {
        // Each installation has a class loader of its own, so only the names are equal.
        String current = session.getRequest().getExecutionListener().getClass().getName();
        if (LOG.isDebugEnabled() || current.equals(BuildLog.class.getName())) {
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
        goals.put(event.getProject(), goal(execution));
        // A goal on the command line, such as dependency:tree, is run for its output.
        if (execution.getSource() == MojoExecution.Source.LIFECYCLE && LOG.isInfoEnabled()) {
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
        fail(event.getProject(), event.getException());
    }

    @Override
    public void sessionEnded(ExecutionEvent event) {
        // Maven has no event for a module that ends with an Error or a RuntimeException.
        for (MavenProject project : goals.keySet()) {
            if (session.getResult().getBuildSummary(project) instanceof BuildFailure failure) {
                fail(project, failure.getCause());
            }
        }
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

    private void fail(MavenProject project, Throwable failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        LOG.error(finish(project, Optional.of(message)).line());
    }

    private ModuleResult finish(MavenProject project, Optional<String> failure) {
        goals.remove(project);
        var time =
                Duration.ofMillis(session.getResult().getBuildSummary(project).getTime());
        var result = read(project, time, failure);
        results.add(result);
        return result;
    }

    private ModuleResult read(MavenProject project, Duration time, Optional<String> failure) {
        try {
            var reports = reports(project);
            var tests = reports.tests();
            Path sources = Path.of(project.getBuild().getTestSourceDirectory());
            var left = runsNamedTests() ? FullTier.NONE : FullTier.left(sources, tests);
            return new ModuleResult(folder(project), time, tests, left, reports.unfinishedLogs(), failure);
        } catch (UncheckedIOException e) {
            // An exception from a listener would fail a module that has passed, or keep a failure from ending the
            // build.
            LOG.warn("The tests of {} are not counted: {}", folder(project), e.getMessage());
            return new ModuleResult(folder(project), time, List.of(), FullTier.NONE, List.of(), failure);
        }
    }

    private void printFailures() {
        Summary.failures(results).forEach(System.out::println);
        goals.forEach((project, goal) -> {
            System.out.println("INTERRUPTED: %s, in %s".formatted(folder(project), goal));
            Summary.unfinished(reports(project).unfinishedLogs()).forEach(System.out::println);
        });
    }

    private boolean runsNamedTests() {
        return Stream.of("test", "it.test").anyMatch(session.getUserProperties()::containsKey);
    }

    private Reports reports(MavenProject project) {
        return new Reports(checkout, Path.of(project.getBuild().getDirectory()), start());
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
