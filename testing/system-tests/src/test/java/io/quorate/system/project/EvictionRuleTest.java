package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * After {@code Mailbox.beginUserCode}, the watchdog may hand the atomic keys to another thread. A driver that read its key
 * only then could send a state to another key. No test can stop a thread in so short a window, so this reads the bytecode.
 */
class EvictionRuleTest {

    private static final String PACKAGE = "io.quorate.engine.internal.atomic";

    @Test
    void shouldUseNoChangingFieldWhenTheWorkerMayBeEvicted() {
        final Set<JavaMethodCall> begins = new ClassFileImporter()
                .importPackages(PACKAGE)
                .get(PACKAGE + ".Mailbox")
                .getMethod("beginUserCode")
                .getCallsOfSelf();

        assertTrue(begins.stream()
                .anyMatch(begin -> begin.getOriginOwner().getSimpleName().equals("KeyDriver")));
        assertEquals(
                List.of(),
                begins.stream().flatMap(EvictionRuleTest::changingFieldsAfter).toList());
    }

    private static Stream<String> changingFieldsAfter(final JavaMethodCall begin) {
        final int endLine = begin.getOrigin().getMethodCallsFromSelf().stream()
                .filter(call -> call.getName().equals("endUserCode"))
                .mapToInt(JavaMethodCall::getLineNumber)
                .max()
                .orElse(Integer.MAX_VALUE);
        return begin.getOrigin().getFieldAccesses().stream()
                .filter(access -> access.getLineNumber() > begin.getLineNumber() && access.getLineNumber() <= endLine)
                .filter(access -> !access.getTarget()
                        .resolveMember()
                        .orElseThrow()
                        .getModifiers()
                        .contains(JavaModifier.FINAL))
                .map(JavaFieldAccess::getDescription);
    }
}
