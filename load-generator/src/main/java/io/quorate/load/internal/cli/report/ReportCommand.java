package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.load.internal.html.HtmlReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Rebuilds the report of a run. */
@Command(
        name = "report",
        description = {
            "Rebuilds the HTML report of a run, or draws sweeps and searches in one chart.",
            "It writes report.html, a single self-contained file, into the run folder. The sources are"
                    + " run.json and hist.hlog, and timeline.csv, events.jsonl and violations.jsonl if they exist, so"
                    + " it also works for killed and merged runs."
        },
        footer = {
            "",
            "Examples:",
            "  quorate report runs/20260102-030405",
            "  quorate report --out both.html runs/sweep-redis runs/sweep-quorate"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ReportCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "RUN",
            arity = "1..*",
            description = "Run folder, or several folders of sweeps and searches.")
    private List<Path> folders;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write (default: report.html in the folder; for several, sweeps.html here).")
    private @Nullable Path file;

    @Override
    public Integer call() {
        final Path page = Objects.requireNonNullElse(
                file, folders.size() == 1 ? folders.get(0).resolve(HtmlReport.FILE) : Path.of("sweeps.html"));
        try {
            HtmlReport.write(folders, page);
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.USAGE, "no report: " + FileErrors.of(e), e);
        }
        final PrintWriter out = spec.commandLine().getOut();
        out.println("report: " + page);
        out.flush();
        return ExitCode.OK;
    }
}
