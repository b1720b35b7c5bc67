package io.highwater.build.summary;

import java.net.URL;
import java.net.URLClassLoader;

/// Installs [BuildLog] in the running build. A core extension would have to come from a repository, so the root project
/// runs this class with `exec:java`.
public final class Installer implements Runnable {
    private final Object session;

    /// @param session the `MavenSession`, which `exec:java` passes to a parameter of this name
    public Installer(Object session) {
        this.session = session;
    }

    /// Uses a class loader below Maven's own, because that of `exec:java` has none of Maven's classes.
    @Override
    public void run() {
        URL classes = getClass().getProtectionDomain().getCodeSource().getLocation();
        var loader = new URLClassLoader(new URL[] {classes}, session.getClass().getClassLoader());
        try {
            loader.loadClass(getClass().getPackageName() + ".BuildLog")
                    .getMethod("install", session.getClass())
                    .invoke(null, session);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot install the summary; build with -Dsummary.skip", e);
        }
    }
}
