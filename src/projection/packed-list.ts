import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** Consecutive items stored as deflated JSON. Blocks are immutable, so lists can share them. */
interface Block<T> {
  /** The first item, which allows a binary search without unpacking. */
  readonly head: T;
  readonly bytes: Uint8Array;
  unpacked: WeakRef<readonly T[]> | null;
}

/**
 * An append-only list that compresses its older, rarely read items to about a twentieth of their size in memory. Items
 * must survive a JSON round trip.
 */
export class PackedList<T> {
  private readonly blockCount: number;
  private blocks: Block<T>[] = [];
  /** The number of items dropped from the first block. */
  private skipped = 0;
  /** The number of items in all blocks, excluding the dropped ones. */
  private packedCount = 0;
  private tail: T[];
  /** Strong references to unpacked blocks. If null, they can be garbage collected at any time. */
  private held: Set<readonly T[]> | null = null;

  /** `blockCount` is the number of items per block. */
  constructor(blockCount: number, items: T[] = []) {
    this.blockCount = blockCount;
    this.tail = items;
  }

  get length(): number {
    return this.packedCount + this.tail.length;
  }

  /** The number of items that are not packed yet. */
  get looseCount(): number {
    return this.tail.length;
  }

  push(item: T): void {
    this.tail.push(item);
  }

  /** Packs one block, which is slow. Returns false if there are not enough unpacked items to fill one. */
  pack(): boolean {
    if (this.tail.length < this.blockCount) return false;
    const items = this.tail.slice(0, this.blockCount);
    this.tail = this.tail.slice(this.blockCount);
    this.blocks.push({
      head: items[0] as T,
      bytes: deflateSync(strToU8(JSON.stringify(items)), { level: 3 }),
      unpacked: null,
    });
    this.packedCount += items.length;
    return true;
  }

  /**
   * Keeps the blocks that are unpacked from now on in memory until `releaseUnpacked` is called. Use it before repeated
   * reads.
   */
  holdUnpacked(): void {
    this.held ??= new Set();
  }

  endDrag(): void {
    this.held = null;
  }

  at(index: number): T | undefined {
    return index < 0 ? undefined : this.slice(index, index + 1)[0];
  }

  /** Returns the items in [from, to). Negative indexes are not supported. */
  slice(from = 0, to = Infinity): T[] {
    const items: T[] = [];
    if (from < this.packedCount) {
      let start = -this.skipped;
      for (const block of this.blocks) {
        if (start < to && start + this.blockCount > from)
          items.push(...this.read(block).slice(Math.max(0, from - start), to - start));
        start += this.blockCount;
      }
    }
    return items.concat(this.tail.slice(Math.max(0, from - this.packedCount), Math.max(0, to - this.packedCount)));
  }

  /** Returns the number of items with a key below `key`. The list must be sorted by `keyOf`. */
  countBelow(keyOf: (item: T) => number, key: number): number {
    const inTail = countBelow(this.tail, keyOf, key);
    if (inTail > 0) return this.packedCount + inTail;
    const begun = countBelow(this.blocks, ({ head }) => keyOf(head), key);
    const last = this.blocks[begun - 1];
    if (last === undefined) return 0;
    return Math.max(0, (begun - 1) * this.blockCount + countBelow(this.read(last), keyOf, key) - this.skipped);
  }

  /** Returns an independent list with the first `count` items. */
  prefix(count: number): PackedList<T> {
    const whole = Math.min(this.blocks.length, Math.floor((count + this.skipped) / this.blockCount));
    const packedCount = Math.max(0, whole * this.blockCount - this.skipped);
    const list = new PackedList(this.blockCount, this.slice(packedCount, count));
    list.blocks = this.blocks.slice(0, whole);
    list.skipped = whole === 0 ? 0 : this.skipped;
    list.packedCount = packedCount;
    return list;
  }

  /** Removes the first `count` items. The remaining items are indexed from 0. */
  drop(count: number): void {
    const packed = Math.min(count, this.packedCount);
    this.tail.splice(0, count - packed);
    this.packedCount -= packed;
    this.blocks.splice(0, Math.floor((this.skipped + packed) / this.blockCount));
    this.skipped = (this.skipped + packed) % this.blockCount;
  }

  private read(block: Block<T>): readonly T[] {
    const items = itemsOf(block);
    this.held?.add(items);
    return items;
  }
}

function itemsOf<T>(block: Block<T>): readonly T[] {
  const known = block.unpacked?.deref();
  if (known !== undefined) return known;
  const items = JSON.parse(strFromU8(inflateSync(block.bytes))) as T[];
  block.unpacked = new WeakRef(items);
  return items;
}

/** Returns the number of items with a key below `key`. The items must be sorted by `keyOf`. */
export function countBelow<T>(items: readonly T[], keyOf: (item: T) => number, key: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keyOf(items[middle] as T) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
