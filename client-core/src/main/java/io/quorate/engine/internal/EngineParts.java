package io.quorate.engine.internal;

import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyWatches;
import io.quorate.engine.internal.operation.NewVersions;
import io.quorate.engine.internal.operation.OperationStart;
import io.quorate.engine.internal.ring.RingManager;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.engine.internal.window.ClientPressure;

/** The parts of an engine that the client uses beside plain gets, puts and deletes. They can change in any release. */
public record EngineParts(
        AtomicEngine atomic,
        OperationStart start,
        NewVersions newVersions,
        Feeds feeds,
        Scans scans,
        CopyReads copyReads,
        KeyWatches watches,
        RingManager rings,
        ClientPressure pressure) {}
