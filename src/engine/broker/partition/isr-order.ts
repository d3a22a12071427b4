import type { BrokerId } from '../../kernel/units.ts';

/**
 * The order in which a leader names the ISR. Kafka holds it as an immutable Set of Scala, which has up to four members in the order in which
 * they came, and more in the order of their hashes: six brokers are 0, 5, 1, 2, 3, 4. A set that shrinks keeps its kind.
 */
export function inSetOrder(replicas: readonly BrokerId[], shrunkFrom = 0): readonly BrokerId[] {
  if (Math.max(replicas.length, shrunkFrom) <= GREATEST_LISTED) return replicas;
  return orderOfTrie(
    replicas.map((brokerId) => ({ brokerId, hash: improvedHash(brokerId) })),
    0,
  );
}

const GREATEST_LISTED = 4;
const BITS = 5;
const MASK = (1 << BITS) - 1;

interface Hashed {
  readonly brokerId: BrokerId;
  readonly hash: number;
}

/** A node of the trie (BitmapIndexedSetNode) names the members that are alone in their slot, then the slots with several. */
function orderOfTrie(members: readonly Hashed[], shift: number): readonly BrokerId[] {
  const slots: Hashed[][] = [];
  for (const member of members) (slots[(member.hash >>> shift) & MASK] ??= []).push(member);
  const alone = slots.flatMap((slot) => (slot.length === 1 ? slot.map((member) => member.brokerId) : []));
  return [...alone, ...slots.flatMap((slot) => (slot.length > 1 ? orderOfTrie(slot, shift + BITS) : []))];
}

/** scala.collection.Hashing.improve, which no two numbers share. */
function improvedHash(value: number): number {
  let hash = (value + ~(value << 9)) | 0;
  hash ^= hash >>> 14;
  hash = (hash + (hash << 4)) | 0;
  return hash ^ (hash >>> 10);
}
