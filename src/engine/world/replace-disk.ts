import { mapEntries } from '../kernel/persistent-map.ts';
import type { InstantUs } from '../kernel/units.ts';
import type { MachineCommand } from '../machine/contract.ts';
import type { Runner } from '../machine/runner.ts';
import { serversOf } from './cluster-image.ts';
import { derivedUuid } from './control-plane-spec.ts';
import { runnerOf, type World } from './world-state.ts';

/** Matches the logs and snapshots of KRaft and ZooKeeper, apart from the snapshots that a new server starts with. */
const METADATA_FILE =
  /__cluster_metadata-0\/(\d+\.log|0*[1-9]\d*-\d+\.checkpoint)$|(^|\/)(log|snapshot)\.[1-9a-f][\da-f]*$/;

/**
 * Returns why a server's disk cannot be replaced, or null. `Simplified:` a majority of a static quorum or of ZooKeeper
 * cannot be empty at once. It would start a second history of the cluster, which the surviving nodes mix with theirs.
 */
export function checkReplacement(world: World, runner: Runner): string | null {
  const quorum = serversOf(world).flatMap(({ host, quorumId }) =>
    quorumId === null ? [] : (runnerOf(world, host) ?? []),
  );
  if (!quorum.includes(runner) || world.scenario.cluster.dynamicQuorum === true) return null;
  return 2 * quorum.filter((other) => other !== runner && hasMetadata(other)).length >= quorum.length
    ? null
    : `Without the disk of ${runner.environment.spec.host}, a majority of the quorum would be empty and could start a new cluster. Highwater does not simulate that.`;
}

function hasMetadata({ state, heap }: Runner): boolean {
  return (
    mapEntries(state.disk.cache).some(([path, file]) => file.dataEnd > 0 && METADATA_FILE.test(path)) &&
    !heap.items.some(({ input }) => input.type === 'command' && input.command.type === 'replaceDisk')
  );
}

/** Returns the inputs that replace a server's disk. In KRaft mode, formatting gives each new log dir a new id (KIP-858). */
export function replacementInputs(world: World, host: string, atUs: InstantUs): readonly MachineCommand[] {
  const program = runnerOf(world, host)?.environment.spec.process;
  if (program?.kind !== 'kraft') return [{ type: 'replaceDisk' }];
  const directoryIds = program.config.directoryIds.map((original) => derivedUuid(world.seed, `${original}-${atUs}`));
  return [
    { type: 'replaceDisk' },
    { type: 'install', program: { ...program, config: { ...program.config, directoryIds } } },
  ];
}
