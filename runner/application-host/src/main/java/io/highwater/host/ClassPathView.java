package io.highwater.host;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;
import org.springframework.core.SmartClassLoader;

/// A class loader that exposes only one application's part of a shared class path. The application thus finds its own
/// properties and migrations, and Spring Boot auto-configures only its libraries.
///
/// The parent defines every class once for all applications, so that libraries can load application classes by name.
/// Where that cannot work, this loader defines the application's own classes, as Spring Boot's DevTools do.
///
/// Thread-safety: safe.
final class ClassPathView extends ClassLoader implements SmartClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final String SPRING_DATA = "org/springframework/data/repository/Repository.class";

    private final JarFile application;
    private final ProtectionDomain origin;
    private final URLClassLoader visible;
    private final boolean definesOwnClasses;

    /// @param application the jar to expose, with the libraries in its manifest; it is never closed
    /// @param library an additional jar to expose
    ClassPathView(ClassLoader common, Path application, URL library) throws IOException {
        super(common);
        URL location = application.toUri().toURL();
        this.application = new JarFile(application.toFile());
        this.origin = new ProtectionDomain(new CodeSource(location, (CodeSigner[]) null), null);
        this.visible = new URLClassLoader(new URL[] {location, library}, ClassLoader.getPlatformClassLoader());
        this.definesOwnClasses = needsOwnClasses();
    }

    /// Returns whether another jar shadows an application class, or Spring Data may proxy a non-public interface.
    /// Spring Data defines its proxies in this loader, which must then define the interface too.
    private boolean needsOwnClasses() throws IOException {
        boolean hasSpringData = visible.findResource(SPRING_DATA) != null;
        for (JarEntry entry : Collections.list(application.entries())) {
            String file = entry.getName();
            if (file.endsWith(".class") && !file.endsWith("-info.class")) {
                byte[] code = read(entry);
                if (differsInParent(file, code)
                        || (hasSpringData && isNonPublicInterface(ClassFile.of().parse(code)))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean differsInParent(String file, byte[] code) throws IOException {
        try (var common = getParent().getResourceAsStream(file)) {
            return common == null || !Arrays.equals(common.readAllBytes(), code);
        }
    }

    /// Excludes sealed interfaces, which are never proxied.
    private static boolean isNonPublicInterface(ClassModel type) {
        return type.flags().has(AccessFlag.INTERFACE)
                && !type.flags().has(AccessFlag.PUBLIC)
                && !type.flags().has(AccessFlag.ANNOTATION)
                && type.findAttribute(Attributes.permittedSubclasses()).isEmpty();
    }

    private byte[] read(JarEntry entry) throws IOException {
        try (var code = application.getInputStream(entry)) {
            return code.readAllBytes();
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        return visible.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return visible.getResources(name);
    }

    /// Makes Spring define proxies of the parent's classes in the parent, for access to package-private methods.
    @Override
    public ClassLoader getOriginalClassLoader() {
        return getParent();
    }

    @Override
    public Class<?> publicDefineClass(String name, byte[] code, @Nullable ProtectionDomain domain) {
        return defineClass(name, code, 0, code.length, domain);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            JarEntry own = definesOwnClasses ? application.getJarEntry(file) : null;
            if (own == null && definesOwnClasses && isGeneratedForOwnClass(file)) {
                throw new ClassNotFoundException(name);
            }
            return own == null ? ofParent(name, file) : define(name, own);
        }
    }

    /// Spring Data reuses generated classes, but the parent's one belongs to another class of the same name.
    private boolean isGeneratedForOwnClass(String file) {
        return application.getJarEntry(file.replaceFirst("(__|\\$).*", ".class")) != null;
    }

    private Class<?> define(String name, JarEntry entry) throws ClassNotFoundException {
        try {
            return publicDefineClass(name, read(entry), origin);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /// Loads a class from the parent if it is visible. Generated classes have no file, and are always visible.
    private Class<?> ofParent(String name, String file) throws ClassNotFoundException {
        Class<?> loaded = getParent().loadClass(name);
        if (!loaded.getModule().isNamed()
                && visible.findResource(file) == null
                && getParent().getResource(file) != null) {
            throw new ClassNotFoundException(name);
        }
        return loaded;
    }
}
