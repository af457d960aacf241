package io.quorate.testkit.server.internal;

import io.quorate.internal.tls.TrialAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A certificate authority for tests and trials, whose files are in one folder. The JDK's {@code keytool} does the work.
 *
 * <p>Not for production: its key has no password, and it cannot revoke certificates.
 *
 * <p><b>Threads.</b> Thread-safe. Methods block for about a second. <b>Guarantee.</b> Only the owner of the folder's files can read private keys.
 */
public final class TestAuthority {
    private final TrialAuthority authority;

    private TestAuthority(final TrialAuthority authority) {
        this.authority = authority;
    }

    /**
     * Opens the authority of a folder, or creates both.
     *
     * @param folder where its files are
     * @return the authority
     * @throws IOException if the folder cannot be written, or keytool fails
     * @throws InterruptedException if the thread is interrupted
     */
    public static TestAuthority in(final Path folder) throws IOException, InterruptedException {
        return new TestAuthority(TrialAuthority.in(folder));
    }

    /** {@return the PEM file with the authority's certificate, for those who shall trust it} */
    public Path certificate() {
        return authority.certificate();
    }

    /**
     * Issues a certificate that is valid from now on.
     *
     * @param validity whole days
     * @param names host names, IP addresses or URIs that it is for; files are named after the first
     * @return its files, {@code NAME.crt} and {@code NAME.key}; existing ones are replaced
     * @throws IOException if the files cannot be written, or keytool fails
     * @throws InterruptedException if the thread is interrupted
     */
    public TestCertificate issue(final Duration validity, final String... names)
            throws IOException, InterruptedException {
        return filesOf(authority.issue(validity, names));
    }

    /**
     * Issues a certificate.
     *
     * @param from the start of its validity
     * @param validity whole days
     * @param names host names, IP addresses or URIs that it is for; files are named after the first
     * @return its files, {@code NAME.crt} and {@code NAME.key}; existing ones are replaced
     * @throws IOException if the files cannot be written, or keytool fails
     * @throws InterruptedException if the thread is interrupted
     */
    public TestCertificate issue(final Instant from, final Duration validity, final String... names)
            throws IOException, InterruptedException {
        return filesOf(authority.issue(from, validity, names));
    }

    private static TestCertificate filesOf(final TrialAuthority.Issued issued) {
        return new TestCertificate(issued.certificate(), issued.key());
    }
}
