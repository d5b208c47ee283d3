package io.clusterwire.it.compatibility;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** Loads the public classes of a release, for the checks of source compatibility. */
final class ApiClasses {
    private ApiClasses() {}

    /** Returns a loader that has only the JDK and these class paths. */
    static URLClassLoader loader(String... classPaths) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : String.join(File.pathSeparator, classPaths).split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Returns the public classes in the exported packages of a class path of jars. */
    static List<Class<?>> of(String jars, ClassLoader loader) throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (String jar : jars.split(File.pathSeparator, -1)) {
            for (String name : exportedClasses(jar)) {
                types.add(Class.forName(name, false, loader));
            }
        }
        return types.stream().filter(ApiClasses::isPublic).toList();
    }

    private static List<String> exportedClasses(String jar) throws IOException {
        try (JarFile file = new JarFile(jar)) {
            return file.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.matches("io/clusterwire/[^-]*\\.class") && !name.contains("/internal/"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .toList();
        }
    }

    static boolean isPublic(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }
}
