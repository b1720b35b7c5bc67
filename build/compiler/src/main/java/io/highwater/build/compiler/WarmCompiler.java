package io.highwater.build.compiler;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.codehaus.plexus.compiler.AbstractCompiler;
import org.codehaus.plexus.compiler.CompilerConfiguration;
import org.codehaus.plexus.compiler.CompilerException;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerMessage.Kind;
import org.codehaus.plexus.compiler.CompilerOutputStyle;
import org.codehaus.plexus.compiler.CompilerResult;
import org.codehaus.plexus.compiler.javac.JavacCompiler;

/// A compiler for maven-compiler-plugin that reuses one javac process across modules. A new JVM spends most of a
/// compilation on loading and JIT-compiling javac and Error Prone.
///
/// The id is `java`, because the plugin uses a compiler's id as the name of the executable in the toolchain.
///
/// Thread-safety: safe; modules with the same JVM options are compiled one at a time in one process.
public final class WarmCompiler extends AbstractCompiler {
    private static final String JVM_OPTION = "-J";

    /// Worker processes by command line. Static, because Maven creates this component again for some modules.
    private static final Map<List<String>, WorkerProcess> WORKERS = new ConcurrentHashMap<>();

    public WarmCompiler() {
        super(CompilerOutputStyle.ONE_OUTPUT_FILE_PER_INPUT_FILE, ".java", ".class", null);
    }

    @Override
    public String getCompilerId() {
        return "java";
    }

    @Override
    public String[] createCommandLine(CompilerConfiguration config) {
        return JavacCompiler.buildCompilerArguments(config, getSourceFiles(config), config.getReleaseVersion());
    }

    @Override
    public CompilerResult performCompile(CompilerConfiguration config) throws CompilerException {
        String[] sources = getSourceFiles(config);
        if (sources.length == 0) {
            return new CompilerResult();
        }
        logCompiling(sources, config);
        try {
            Outcome outcome = WORKERS.computeIfAbsent(workerCommand(config), WorkerProcess::new)
                    .compile(List.of(createCommandLine(config)));
            var message = new CompilerMessage(outcome.output(), outcome.succeeded() ? Kind.NOTE : Kind.ERROR);
            return new CompilerResult(outcome.succeeded(), outcome.output().isBlank() ? List.of() : List.of(message));
        } catch (IOException e) {
            throw new CompilerException("the compiler's process failed; what it said stands above", e);
        }
    }

    private static List<String> workerCommand(CompilerConfiguration config) {
        var command = new ArrayList<>(List.of(config.getExecutable()));
        config.getCustomCompilerArgumentsAsMap().keySet().stream()
                .filter(argument -> argument.startsWith(JVM_OPTION))
                .forEach(option -> command.add(option.substring(JVM_OPTION.length())));
        // Standard output is reserved for the worker's responses.
        command.addAll(List.of("-Xlog:disable", "-XX:+DisplayVMOutputToStderr"));
        // javac reloads its plug-ins for each compilation, unless they are on its own class path.
        var classPath = new ArrayList<>(List.of(WorkerProcess.ownClasses()));
        if (config.getProcessorPathEntries() != null) {
            classPath.addAll(config.getProcessorPathEntries());
        }
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), Worker.class.getName()));
        return command;
    }
}
