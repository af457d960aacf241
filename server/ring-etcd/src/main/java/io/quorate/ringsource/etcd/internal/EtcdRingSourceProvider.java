package io.quorate.ringsource.etcd.internal;

import io.quorate.ringsource.internal.RingSource;
import io.quorate.ringsource.internal.RingSourceProvider;

/** Opens {@code etcd://host:port,.../prefix}; see {@link EtcdAddress} for the options that may follow. */
public final class EtcdRingSourceProvider implements RingSourceProvider {

    /** Creates a provider. */
    public EtcdRingSourceProvider() {
        // For ServiceLoader.
    }

    @Override
    public String scheme() {
        return "etcd";
    }

    @Override
    public RingSource open(final String address) {
        return new EtcdRingSource(EtcdAddress.parse(address));
    }
}
