package io.quorate.internal.libraries;

import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The versions of gRPC and protobuf that Quorate works with. The application chooses them, and with older ones a dial would fail for a missing
 * class, much later.
 *
 * <p><b>Threads.</b> Any.
 */
public final class GrpcVersions {
    private static final int OLDEST_MINOR = 68;
    private static final Pattern FIRST_MAJOR = Pattern.compile("1\\.([0-9]{1,4})\\b");
    private static final String CORE = "io.grpc.internal.GrpcUtil";
    private static final List<String> ONE_CLASS_PER_JAR = List.of(
            "io.grpc.Status",
            CORE,
            "io.grpc.stub.ClientCalls",
            "io.grpc.protobuf.ProtoUtils",
            "io.grpc.util.ForwardingLoadBalancer",
            "io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder",
            "com.google.protobuf.ByteString");

    /** Protobuf 3 does not tell its version. The first came with 3.25; the second is missing in the first releases of 4. */
    private static final List<String> NEEDED_OF_PROTOBUF =
            List.of("com.google.protobuf.MapFieldReflectionAccessor", "com.google.protobuf.GeneratedMessageV3");

    private GrpcVersions() {}

    /**
     * Checks the versions. Call it before any generated class is used.
     *
     * @param loader that of the class which needs gRPC
     * @throws IllegalStateException if one is too old; the message has what is found, what is needed, and the fix
     */
    public static void require(final ClassLoader loader) {
        final String grpc = grpcVersion(loader);
        if (grpc != null && isTooOld(grpc)) {
            throw new IllegalStateException("gRPC " + grpc + " is too old. " + advice(loader));
        }
        if (!NEEDED_OF_PROTOBUF.stream().allMatch(name -> Jars.has(loader, name))) {
            throw new IllegalStateException("this version of protobuf cannot be used. " + advice(loader));
        }
    }

    /**
     * {@return what is found, what is needed, and the fix}
     *
     * @param loader that of the class which needs gRPC
     */
    public static String advice(final ClassLoader loader) {
        return "Quorate needs gRPC 1." + OLDEST_MINOR
                + " or newer, with one version for all its jars, and protobuf-java"
                + " 3.25, or 4.28 or newer. Found: " + Jars.of(loader, ONE_CLASS_PER_JAR)
                + ". Import io.grpc:grpc-bom and com.google.protobuf:protobuf-bom with such versions";
    }

    static boolean isTooOld(final String grpc) {
        final Matcher version = FIRST_MAJOR.matcher(grpc);
        return version.lookingAt() && Integer.parseInt(version.group(1)) < OLDEST_MINOR;
    }

    /** Not from the manifest, which an application that is one jar has replaced. Null if gRPC does not tell: then it gets its chance. */
    private static @Nullable String grpcVersion(final ClassLoader loader) {
        try {
            final Field version = Class.forName(CORE, false, loader).getDeclaredField("IMPLEMENTATION_VERSION");
            return version.trySetAccessible() ? String.valueOf(version.get(null)) : null;
        } catch (final ReflectiveOperationException e) {
            return null;
        } catch (final LinkageError e) {
            throw new IllegalStateException("gRPC cannot be loaded: " + Thrown.text(e) + ". " + advice(loader), e);
        }
    }
}
