package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;

/** Registers {@link OneConnectionBalancer} with gRPC under a name. */
public final class OneConnectionBalancerProvider extends LoadBalancerProvider {
    static final String POLICY = "quorate_one_connection";

    private static final int PRIORITY = 5;

    /** Registers the policy once per process. */
    public static void register() {
        Holder.ensureRegistered();
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return PRIORITY;
    }

    @Override
    public String getPolicyName() {
        return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(final LoadBalancer.Helper helper) {
        return new OneConnectionBalancer(helper);
    }

    private static final class Holder {
        static {
            LoadBalancerRegistry.getDefaultRegistry().register(new OneConnectionBalancerProvider());
        }

        static void ensureRegistered() {
            // Initialising this class does the work.
        }
    }
}
