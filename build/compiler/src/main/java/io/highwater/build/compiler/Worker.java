package io.highwater.build.compiler;

import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.spi.ToolProvider;

/// The compiler process. Reads javac arguments from standard input, compiles, and writes the [Outcome] to standard
/// output. Exits at the end of its input, and thus with Maven, even if Maven is killed.
public final class Worker {
    private Worker() {}

    public static void main(String[] none) throws IOException, ClassNotFoundException {
        PrintStream answers = System.out;
        // Keep the output of plug-ins out of the response stream.
        System.setOut(System.err);
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        while (true) {
            String[] arguments;
            try {
                arguments = (String[]) new ObjectInputStream(System.in).readObject();
            } catch (EOFException mavenHasEnded) {
                return;
            }
            var output = new StringWriter();
            int exitCode = javac.run(new PrintWriter(output), new PrintWriter(output), arguments);
            var answer = new ObjectOutputStream(answers);
            answer.writeObject(new Outcome(exitCode == 0, output.toString()));
            answer.flush();
        }
    }
}
