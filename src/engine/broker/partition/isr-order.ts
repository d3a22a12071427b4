import type { BrokerId } from '../../kernel/units.ts';

/**
 * Orders an ISR like the immutable Scala Set that Kafka uses. It keeps insertion order for up to four members and hash
 * order for more, so six brokers are 0, 5, 1, 2, 3, 4. A hash set keeps hash order when it shrinks.
 */
export function inSetOrder(replicas: readonly BrokerId[], shrunkFrom = 0): readonly BrokerId[] {
  if (Math.max(replicas.length, shrunkFrom) <= MAX_INSERTION_ORDER_SIZE) return replicas;
  return orderOfTrie(
    replicas.map((brokerId) => ({ brokerId, hash: improvedHash(brokerId) })),
    0,
  );
}

const MAX_INSERTION_ORDER_SIZE = 4;
const BITS = 5;
const MASK = (1 << BITS) - 1;

interface Hashed {
  readonly brokerId: BrokerId;
  readonly hash: number;
}

/** A trie node (BitmapIndexedSetNode) yields its single-member slots first and then its child nodes. */
function orderOfTrie(members: readonly Hashed[], shift: number): readonly BrokerId[] {
  const slots: Hashed[][] = [];
  for (const member of members) (slots[(member.hash >>> shift) & MASK] ??= []).push(member);
  const alone = slots.flatMap((slot) => (slot.length === 1 ? slot.map((member) => member.brokerId) : []));
  return [...alone, ...slots.flatMap((slot) => (slot.length > 1 ? orderOfTrie(slot, shift + BITS) : []))];
}

/** Implements scala.collection.Hashing.improve, which has no collisions. */
function improvedHash(value: number): number {
  let hash = (value + ~(value << 9)) | 0;
  hash ^= hash >>> 14;
  hash = (hash + (hash << 4)) | 0;
  return hash ^ (hash >>> 10);
}
