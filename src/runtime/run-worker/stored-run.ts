import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { buildCluster } from '../../engine/world/cluster.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { leftPosition } from '../storage/device-keeper.ts';
import { machineDatabaseName, type RunsStore, type StoredBranch, type StoredRun } from '../storage/runs-contract.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

/** How far an earlier page had brought a run, and how far each machine's device. */
export interface LeftBehind {
  readonly stored: StoredRun;
  /** The one that was gone on with. */
  readonly branch: StoredBranch;
  readonly atUs: InstantUs;
  /** The reload itself, as a command of the run. */
  readonly reload: Extract<Command, { type: 'siteReload' }>;
  /** Machines whose disks the browser has deleted, or put back, since: the run knows that they were further. */
  readonly evicted: readonly string[];
}

/** The newest run of this browser, if this engine can go on with it; `other-engine` where another version made it. */
export async function findLeftBehind(
  store: RunsStore,
  engineVersion: number,
): Promise<LeftBehind | 'other-engine' | null> {
  const newest = (await store.listRuns())[0];
  if (newest === undefined) return null;
  if (newest.engineVersion !== engineVersion) return 'other-engine';
  const stored = await store.loadRun(newest.id);
  const branch = stored?.branches.find((one) => one.branch === stored.open.branch);
  if (stored === null || branch === undefined) return null;
  const flushSequences: Record<string, number> = {};
  const evicted: string[] = [];
  let atUs = edgeOf(branch);
  for (const host of hostsOf(
    stored.run.scenario,
    branch.commands.map((issued) => issued.command),
  )) {
    const marked = branch.mark?.flushSequences[host];
    // A mark is made after what it names was durable.
    const left = await leftPosition(machineDatabaseName(newest.id, host, stored.open.disks), marked ?? 0);
    if (left === null) return null;
    // Its Worker had not written the disk yet. Unnamed, the machine keeps what it has in the replay; flush 0 would be an empty disk.
    if (marked === undefined && left.flushSequence === 0 && left.atUs === 0) continue;
    if (left.evicted) evicted.push(host);
    flushSequences[host] = left.flushSequence;
    atUs = Math.max(atUs, left.atUs);
  }
  return { stored, branch, atUs, reload: { type: 'siteReload', flushSequences }, evicted };
}

/** How far a branch was played, as far as its journal knows. */
export function edgeOf({ mark, commands, forkUs }: StoredBranch): InstantUs {
  return Math.max(forkUs, mark?.atUs ?? 0, commands[commands.length - 1]?.atUs ?? 0);
}

/** Each once: a client may have come back under its old name. */
function hostsOf(scenario: Scenario, commands: readonly Command[]): ReadonlySet<string> {
  const hosts = new Set(buildCluster(scenario).machines.map((one) => one.machine.host));
  for (const command of commands) {
    if (command.type === 'addBroker') hosts.add(brokerHost(command.brokerId));
    if (command.type === 'addProducer' || command.type === 'addConsumer') hosts.add(command.name);
  }
  return hosts;
}
