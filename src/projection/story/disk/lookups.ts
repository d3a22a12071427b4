import type { HostName, InstantUs, Offset } from '../../../engine/kernel/units.ts';
import { ADMIN_HOST } from '../../../engine/world/cluster.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { OffsetRange } from '../../view.ts';
import type { Load, Lookup } from '../../disk/replica-disk-view.ts';
import { batchFrom, indexOf, type SegmentFile } from '../../disk/segment-files.ts';

interface Reader {
  readonly offset: Offset;
  /** Whether its latest Fetch does not continue the one before. */
  readonly hasJumped: boolean;
  /** The offset after the records that it got. */
  readonly end: Offset | null;
}

/** A Fetch that has returned records. */
export interface Read {
  readonly atUs: InstantUs;
  readonly client: HostName;
  readonly offset: Offset;
  readonly fetched: OffsetRange;
  readonly hasJumped: boolean;
}

/** Pairs the Fetch requests to one replica with their responses. */
export class Readers {
  private readonly readers = new Map<HostName, Reader>();
  /** A reader that is first seen before this time may have been reading all along. */
  private readonly causeUs: InstantUs;

  constructor(causeUs: InstantUs) {
    this.causeUs = causeUs;
  }

  take({ client, parts, sentUs }: DescribedPacket): Read | null {
    const content = parts.find(({ key }) => key !== null)?.content;
    const reader = this.readers.get(client);
    if (content?.kind === 'fetch' && content.offset !== null) {
      const { offset } = content;
      const isRepeated = reader?.offset === offset && reader.end === null;
      const isNew = reader === undefined ? sentUs >= this.causeUs : offset !== reader.end;
      const hasJumped = client === ADMIN_HOST || (!isRepeated && isNew);
      this.readers.set(client, { offset, hasJumped, end: null });
    }
    if (reader === undefined || content?.kind !== 'fetched') return null;
    const { firstOffset = null, lastOffset = null } = content.records ?? {};
    if (firstOffset === null || lastOffset === null) return null;
    this.readers.set(client, { ...reader, end: lastOffset + 1 });
    const fetched = { from: firstOffset, end: lastOffset + 1 };
    return { atUs: sentUs, client, offset: reader.offset, fetched, hasJumped: reader.hasJumped };
  }
}

/**
 * Repeats the broker's search for a read. Every Fetch is such a search, so it returns null for a reader that merely
 * continues from the page cache.
 */
export function lookupOf(read: Read, files: () => readonly SegmentFile[], load: Load | undefined): Lookup | null {
  const { atUs, client, offset, fetched } = read;
  const followsLoad = load?.doneUs === atUs;
  const found = read.hasJumped || followsLoad ? batchFrom(files(), offset) : null;
  if (found?.batch.baseOffset !== fetched.from) return null;
  const { file, batch } = found;
  const hasWaited = followsLoad && load.ranges.some(({ path }) => path === file.path);
  if (!read.hasJumped && !hasWaited) return null;
  const entry = indexOf(file).findLast((one) => one.offset <= offset);
  return {
    atUs,
    client,
    offset,
    baseOffset: file.baseOffset,
    entry: entry === undefined ? null : { offset: entry.offset, position: entry.position },
    position: batch.position,
    fetched,
    waitedUs: hasWaited ? atUs - load.atUs : 0,
  };
}
