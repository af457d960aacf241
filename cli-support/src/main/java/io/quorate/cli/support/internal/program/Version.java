package io.quorate.cli.support.internal.program;

import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** Reads the version and the commit from the jar's manifest. */
public final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "quorate " + number(),
            "Java " + Runtime.version() + ", " + System.getProperty("os.name") + " " + System.getProperty("os.arch"),
            "commit " + Objects.requireNonNullElse(BuildCommit.ofThisProgram(), "unknown"),
            "release " + ReleaseNumber.CURRENT
        };
    }

    /** {@return the version number alone} */
    public static String number() {
        final String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }
}
