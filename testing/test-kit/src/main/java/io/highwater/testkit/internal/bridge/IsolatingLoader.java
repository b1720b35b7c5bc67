package io.highwater.testkit.internal.bridge;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/// A class loader for the JDK, the packed libraries, the package `isolated` and this package, but no project classes.
final class IsolatingLoader extends URLClassLoader {
    private static final String ISOLATED = "io.highwater.testkit.internal.isolated.";
    private static final String SHARED = "io.highwater.testkit.internal.bridge.";
    private static final ClassLoader PROJECT = IsolatingLoader.class.getClassLoader();

    static {
        registerAsParallelCapable();
    }

    IsolatingLoader(List<URL> classPath) {
        super("highwater-test-kit", classPath.toArray(URL[]::new), getPlatformClassLoader());
    }

    /// @param simpleName the name of a public class in the package `isolated`
    Object instantiate(String simpleName) {
        try {
            return loadClass(ISOLATED + simpleName).getConstructor().newInstance();
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("The test kit cannot load its class " + simpleName, failed);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(SHARED)) {
            return PROJECT.loadClass(name);
        }
        return name.startsWith(ISOLATED) ? defineAgain(name) : super.findClass(name);
    }

    private Class<?> defineAgain(String name) throws ClassNotFoundException {
        try (var file = PROJECT.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException failed) {
            throw new ClassNotFoundException(name, failed);
        }
    }
}
