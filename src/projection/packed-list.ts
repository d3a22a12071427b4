import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** Items that follow one another, as deflated JSON. Never changed, so lists share it. */
interface Block<T> {
  /** Its first item, by which it is found without being unpacked. */
  readonly head: T;
  readonly bytes: Uint8Array;
  unpacked: WeakRef<readonly T[]> | null;
}

/**
 * A list that grows at its end for as long as a run plays, and whose older part is seldom read: that part is kept in a twentieth of the memory.
 * Items must come out of JSON as they went in.
 */
export class PackedList<T> {
  private readonly blockCount: number;
  private blocks: Block<T>[] = [];
  /** So many items of the first block were dropped. */
  private skipped = 0;
  /** In all blocks, without those. */
  private packedCount = 0;
  private tail: T[];
  /** Null: what was unpacked stays until memory is next collected. */
  private held: Set<readonly T[]> | null = null;

  /** `blockCount`: how many items are packed together. */
  constructor(blockCount: number, items: T[] = []) {
    this.blockCount = blockCount;
    this.tail = items;
  }

  get length(): number {
    return this.packedCount + this.tail.length;
  }

  /** How many items are not packed. */
  get looseCount(): number {
    return this.tail.length;
  }

  push(item: T): void {
    this.tail.push(item);
  }

  /** Packs one block, which takes time; false when there are too few loose items for one. */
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

  /** For who will read the same again and again: what is unpacked from now on stays so until `letGo`. */
  holdUnpacked(): void {
    this.held ??= new Set();
  }

  letGo(): void {
    this.held = null;
  }

  at(index: number): T | undefined {
    return index < 0 ? undefined : this.slice(index, index + 1)[0];
  }

  /** `to` is not included. Neither may be negative. */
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

  /** Of a list in the order of `keyOf`: how many items have a lower key. */
  countBelow(keyOf: (item: T) => number, key: number): number {
    const inTail = countBelow(this.tail, keyOf, key);
    if (inTail > 0) return this.packedCount + inTail;
    const begun = countBelow(this.blocks, ({ head }) => keyOf(head), key);
    const last = this.blocks[begun - 1];
    if (last === undefined) return 0;
    return Math.max(0, (begun - 1) * this.blockCount + countBelow(this.read(last), keyOf, key) - this.skipped);
  }

  /** Another list of the first `count` items; what is added to either is unknown to the other. */
  prefix(count: number): PackedList<T> {
    const whole = Math.min(this.blocks.length, Math.floor((count + this.skipped) / this.blockCount));
    const packedCount = Math.max(0, whole * this.blockCount - this.skipped);
    const list = new PackedList(this.blockCount, this.slice(packedCount, count));
    list.blocks = this.blocks.slice(0, whole);
    list.skipped = whole === 0 ? 0 : this.skipped;
    list.packedCount = packedCount;
    return list;
  }

  /** Forgets the first `count` items; the others are numbered from 0 again. */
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

/** Of a list in the order of `keyOf`: how many items have a lower key. */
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
