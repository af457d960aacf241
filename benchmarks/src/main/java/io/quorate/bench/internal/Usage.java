package io.quorate.bench.internal;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/**
 * Resources used by this JVM since its start. The difference of two readings covers the whole JVM, including JIT compilers and GC; waiting
 * threads use nothing.
 *
 * <p><b>Threads.</b> Any. <b>Allocation.</b> Some kilobytes for a reading of the allocation.
 */
public final class Usage {

    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private Usage() {}

    /** {@return the processor time of this process, user and kernel, in nanoseconds} */
    public static long cpuNs() {
        return SYSTEM.getProcessCpuTime();
    }

    /** {@return the heap bytes allocated so far by all live threads; compare two readings only if no allocating thread ended in between} */
    public static long allocatedBytes() {
        long sum = 0;
        for (final long bytes : THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())) {
            sum += Math.max(0, bytes);
        }
        return sum;
    }
}
