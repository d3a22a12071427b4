import type { TraceRecord } from '../machine/contract.ts';
import { exempt } from './exemptions.ts';
import type { CheckerState, InvariantId } from './invariant.ts';
import { METADATA_TOPIC } from '../log/file-names.ts';

const QUORUM_INVARIANTS: readonly InvariantId[] = [
  'one-quorum-leader-an-epoch',
  'metadata-log-matching',
  'committed-metadata-survives',
  'equal-metadata-images',
  'zookeeper-agreement',
];

export function trackMetadataDamage(
  { host, event }: TraceRecord,
  { metadataDamage: damage, requested }: CheckerState,
): void {
  const isStatic = requested.run?.scenario.cluster.dynamicQuorum !== true;
  if (event.type === 'ZooKeeperLooking' || (event.type === 'RaftRoleChanged' && event.isVoter && isStatic))
    damage.staticVoters.add(host);
  if (event.type === 'DiskReplaced') damage.isDamaged ||= damage.staticVoters.has(host);
  if (event.type === 'PageCorrupted') damage.isDamaged ||= event.path.includes(METADATA_TOPIC);
}

/** Withdraws the violations from index `from` on if the quorum has lost metadata to a fault. */
export function exemptLostMetadata(checkerState: CheckerState, from: number): void {
  const { metadataDamage: damage, violations } = checkerState;
  if (!damage.isDamaged || violations.length === from) return;
  damage.isLost ||= violations.slice(from).some(({ invariant }) => QUORUM_INVARIANTS.includes(invariant));
  if (exempt(checkerState, { 'lost-metadata': damage.isLost })) violations.length = from;
}
