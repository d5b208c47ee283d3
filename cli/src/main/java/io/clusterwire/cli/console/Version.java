package io.clusterwire.cli.console;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import picocli.CommandLine.IVersionProvider;

/** The version that the program was built as, for {@code --version}. */
public final class Version implements IVersionProvider {
    /** Name and version, such as {@code clusterwire 1.2.3}. */
    public static String text() {
        String version = Version.class.getPackage().getImplementationVersion();
        ModuleDescriptor module = Version.class.getModule().getDescriptor();
        if (version == null && module != null) {
            version = module.rawVersion().orElse(null); // A package of a named module has no version.
        }
        return "clusterwire " + (version == null ? "(not packaged)" : version);
    }

    @Override
    public String[] getVersion() throws IOException {
        try (InputStream in = Version.class.getModule().getResourceAsStream(JarFile.MANIFEST_NAME)) {
            String commit =
                    in == null ? null : new Manifest(in).getMainAttributes().getValue("Clusterwire-Commit");
            return new String[] {commit == null ? text() : text() + " (commit " + commit + ")"};
        }
    }
}
