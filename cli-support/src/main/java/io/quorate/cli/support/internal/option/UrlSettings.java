package io.quorate.cli.support.internal.option;

import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The options that a command has from its target's URL, although they look typed to the parser.
 *
 * @param names all of them, without hyphens, also those that the cluster has announced
 * @param written those that are parameters of the URL
 */
public record UrlSettings(Set<String> names, Set<String> written) {
    private static final String MIXIN = "settings of the URL";
    private static final UrlSettings NONE = new UrlSettings(Set.of(), Set.of());

    /** Makes them known to all parts of the command. */
    public void attachTo(final CommandSpec command) {
        command.addMixin(MIXIN, CommandSpec.wrapWithoutInspection(this));
    }

    /** {@return those of a command, or of the command that a mixin belongs to} */
    public static UrlSettings of(final CommandSpec spec) {
        final CommandSpec mixin = spec.commandLine().getCommandSpec().mixins().get(MIXIN);
        return mixin == null ? NONE : (UrlSettings) mixin.userObject();
    }
}
