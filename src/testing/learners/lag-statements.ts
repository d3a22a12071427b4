import { arrayGet } from '../../engine/kernel/persistent-array.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { defaultLink } from '../../engine/machine/network.ts';
import { checkpointWorld, restoreWorld, runUntil } from '../../engine/world/world.ts';
import { Oracle } from './oracle.ts';
import type { Statement, Subject } from './statements.ts';

type ReplicaSubject = Subject & { readonly id: number };

const SECOND_US = 1_000_000;

/** Statements about a follower that falls behind, on its card in Replicas or in its cell in Cluster. */
export const LAG_STATEMENTS: readonly Statement<ReplicaSubject>[] = [
  [/\|(?:leaves ISR|out) in (\d+) s/g, (subject, seconds) => isRemovedIn(subject, +seconds)],
  [
    /\|ISR removal pending\|/g,
    ({ oracle, partition, key, id }) => {
      const role = oracle.replica(key, partition.leader ?? -1)?.role;
      return role?.kind === 'leader' && role.pendingIsr?.isr.includes(id) === false;
    },
  ],
  [/\|leaving the ISR\|/g, ({ partition, id }) => !partition.isr.includes(id)],
  // A card does not know of the controller's decision before the leader does.
  [/\|out of sync\|/g, ({ oracle, key, id }) => !oracle.leaderIsr(key).includes(id)],
  [
    /\|slow link to leader\|/g,
    ({ oracle, partition, id }) =>
      slowPeersOf(oracle, oracle.runner(id)).includes(oracle.runner(partition.leader ?? -1)),
  ],
  [
    /\|slow network\|/g,
    ({ oracle, id }) => {
      const { host } = oracle.runner(id).environment.spec;
      const ownDelays = oracle.world.commands.filter(
        ({ command }) => command.type === 'slowLink' && command.from === host,
      );
      const peers = slowPeersOf(oracle, oracle.runner(id));
      // Either its own links were delayed, or single links that have only this broker in common.
      return (
        peers.length > 1 &&
        (ownDelays.length > 0 || peers.some((peer) => slowPeersOf(oracle, peer).length < peers.length))
      );
    },
  ],
];

/**
 * Plays ahead, and returns whether the leader asks to remove the follower in the last of these seconds. It need not ask if
 * the follower fetches meanwhile, or if the partition changes first.
 */
function isRemovedIn({ oracle, partition, key, id }: ReplicaSubject, seconds: number): boolean {
  const { world } = oracle;
  const ahead = restoreWorld(world, checkpointWorld(world));
  const requestsUs: number[] = [];
  runUntil(ahead, world.nowUs + seconds * SECOND_US + 1, {
    trace: ({ id: { atUs }, event }) => {
      const isShrink = event.type === 'IsrChangeRequested' && event.change === 'shrink';
      if (isShrink && `${event.topic}-${event.partition}` === key && event.replicas.includes(id)) requestsUs.push(atUs);
    },
  });
  const [requestUs] = requestsUs;
  if (requestUs !== undefined) return seconds === 1 || requestUs > world.nowUs + (seconds - 1) * SECOND_US;
  const [now, later] = [oracle, new Oracle(ahead, [])].map((one) => {
    const replica = one.replica(key, partition.leader ?? -1);
    if (replica?.role.kind !== 'leader' || replica.role.pendingIsr !== null) return null;
    const follower = replica.role.followers.find(({ brokerId }) => brokerId === id);
    return `${replica.partitionEpoch} ${follower?.lastFetchTimeMs}`;
  });
  return now === null || now !== later;
}

function slowPeersOf({ world: { runners, topology } }: Oracle, { state, environment }: Runner): readonly Runner[] {
  const zoneUs = topology.zones?.latencyUs ?? 0;
  return runners.filter(
    (_, to) =>
      (arrayGet(state.links, to)?.settings.latencyUs ?? 0) >
      defaultLink(topology, environment.spec.rank, to).latencyUs + zoneUs,
  );
}
