package io.quorate.internal.files;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.List;
import java.util.jar.Attributes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The commit that the program was built from, as the manifest of {@code quorate.jar} records it. */
public final class BuildCommit {

    /**
     * {@code git archive} fills in the first, and Maven the second. The archive's wins, since Maven takes the commit of
     * any repository in which the archive was unpacked.
     */
    private static final List<String> ENTRIES = List.of("Git-Archive-Commit", "Git-Commit");

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{40,64}");
    private static final int SHORT_LENGTH = 8;
    private static final @Nullable String OWN = read();

    private BuildCommit() {}

    /** {@return the full hash; null in an application that embeds Quorate, or if the sources did not come from Git} */
    public static @Nullable String ofThisProgram() {
        return OWN;
    }

    /**
     * {@return the full hash in a manifest, or null if it has none}
     *
     * @param manifest its main attributes
     */
    public static @Nullable String of(final Attributes manifest) {
        for (final String entry : ENTRIES) {
            final String commit = manifest.getValue(entry);
            if (commit != null && isHash(commit)) {
                return commit;
            }
        }
        return null;
    }

    /** {@return whether the text is the full hash of a commit} */
    public static boolean isHash(final String text) {
        return HASH.matcher(text).matches();
    }

    /**
     * {@return the first eight digits of the hash, or "unknown" for null}
     *
     * @param commit a full hash
     */
    public static String abbreviated(final @Nullable String commit) {
        return commit == null ? "unknown" : commit.substring(0, SHORT_LENGTH);
    }

    private static @Nullable String read() {
        // Other jars of the class path have manifests, too.
        final URL own = BuildCommit.class.getResource("BuildCommit.class");
        try {
            final Attributes manifest = own != null && own.openConnection() instanceof final JarURLConnection jar
                    ? jar.getMainAttributes()
                    : null;
            // An application that shades Quorate into its jar may record a commit of its own there.
            return manifest != null && isOfQuorate(manifest) ? of(manifest) : null;
        } catch (final IOException e) {
            return null;
        }
    }

    private static boolean isOfQuorate(final Attributes manifest) {
        return String.valueOf(manifest.getValue(Attributes.Name.MAIN_CLASS)).startsWith("io.quorate.");
    }
}
