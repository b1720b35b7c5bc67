package io.highwater.host;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;
import org.springframework.core.SmartClassLoader;

/// Shows an application only its own part of a common class path. So it finds its own settings and migrations, and
/// Spring Boot configures only the libraries that it has. The parent defines every class, once for all applications.
///
/// Thread-safety: safe.
final class ClassPathView extends ClassLoader implements SmartClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final URLClassLoader own;

    /// @param jars are visible, with the libraries that their manifests name
    ClassPathView(ClassLoader common, URL... jars) {
        super(common);
        this.own = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
    }

    @Override
    public @Nullable URL getResource(String name) {
        return own.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return own.getResources(name);
    }

    /// Spring defines its proxies beside the classes that they extend, where they reach package-private methods.
    @Override
    public ClassLoader getOriginalClassLoader() {
        return getParent();
    }

    /// A generated class has no file, and is visible to all.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = getParent().loadClass(name);
        String file = name.replace('.', '/') + ".class";
        if (!loaded.getModule().isNamed()
                && own.findResource(file) == null
                && getParent().getResource(file) != null) {
            throw new ClassNotFoundException(name);
        }
        return loaded;
    }
}
