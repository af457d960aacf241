package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Exclusion;
import picocli.CommandLine.Model.CommandSpec;

/** The kind of key that {@code --atomic} and {@code --transactional} choose. */
final class KindOption {
    static final String TRANSACTIONAL = "--transactional";

    private KindOption() {}

    static Item.Kind of(final CommandSpec spec, final boolean isAtomic, final boolean isTransactional) {
        Exclusion.check(spec, "--atomic", TRANSACTIONAL);
        if (isTransactional) {
            return Item.Kind.TRANSACTIONAL;
        }
        return isAtomic ? Item.Kind.ATOMIC : Item.Kind.PLAIN;
    }

    /** How to get from one kind to another. */
    static String advice(final Item.Kind chosen, final Item.Kind other) {
        if (other == Item.Kind.PLAIN) {
            return "leave out --" + chosen;
        }
        return chosen == Item.Kind.PLAIN ? "add --" + other : "use --" + other + " instead";
    }
}
