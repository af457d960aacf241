/**
 * The inside of {@link io.quorate.node.MemoryEngine}: records as bytes, without an object per key.
 *
 * <pre>
 * Directory   ring order:  | Segment | Segment | Segment | ...      each a range of the ring, with its own lock
 * Segment     HashIndex -&gt; | record | gap | record | record |       a few hundred records in its PagedBytes
 * PagePool    slab: | page | page | page | ...                      large arrays that all segments share
 * </pre>
 *
 * <p>A segment is the unit of all work. It is split when it grows, compacted when it has gaps, merged with a neighbour
 * when it shrinks, and sorted when a scan reaches it. So no step takes longer in a larger store. Records cross the borders
 * of pages, so any free page serves any record, and no size of values wastes space.
 *
 * <p>Slabs are on the heap. Direct buffers take new keys no faster, and would need memory beside a heap that operators
 * have sized to fill its container.
 *
 * <p><b>Locks</b> are taken in this order: segments, from left to right; then the directory or the pool.
 * A reader takes none. It copies, and then checks that no writer has locked the segment meanwhile.
 * Bytes move and pages are freed only under that lock, so a copy that passes the check is whole.
 */
@NullMarked
package io.quorate.node.internal.memory;

import org.jspecify.annotations.NullMarked;
