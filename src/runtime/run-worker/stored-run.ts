import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { buildCluster } from '../../engine/world/cluster.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { readPersistedPosition } from '../storage/disk-writer.ts';
import { machineDatabaseName, type RunsStore, type StoredBranch, type StoredRun } from '../storage/runs-contract.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

/** The progress of a persisted run and of each machine's device. */
export interface ResumableRun {
  readonly stored: StoredRun;
  /** The branch that was open before the undo. */
  readonly branch: StoredBranch;
  readonly atUs: InstantUs;
  /** The command that represents the page reload. */
  readonly reload: Extract<Command, { type: 'siteReload' }>;
  /** Machines whose disks are behind the journal, because the browser deleted or restored them. */
  readonly evicted: readonly string[];
}

/** Returns the latest persisted run if it can be resumed, or `other-engine` if another engine version saved it. */
export async function findResumableRun(
  store: RunsStore,
  engineVersion: number,
): Promise<ResumableRun | 'other-engine' | null> {
  const newest = (await store.listRuns())[0];
  if (newest === undefined) return null;
  if (newest.engineVersion !== engineVersion) return 'other-engine';
  const stored = await store.loadRun(newest.id);
  const branch = stored?.branches.find((one) => one.branch === stored.open.branch);
  if (stored === null || branch === undefined) return null;
  const flushSequences: Record<string, number> = {};
  const evicted: string[] = [];
  let atUs = headOf(branch);
  for (const host of hostsOf(
    stored.run.scenario,
    branch.commands.map((issued) => issued.command),
  )) {
    const marked = branch.mark?.flushSequences[host];
    // A sync point is written only after the flushes that it lists are durable.
    const left = await readPersistedPosition(machineDatabaseName(newest.id, host, stored.open.disks), marked ?? 0);
    if (left === null) return null;
    // The disk was never written. Omitting the machine keeps its replayed state, whereas flush 0 would mean an empty
    // disk.
    if (marked === undefined && left.flushSequence === 0 && left.atUs === 0) continue;
    if (left.evicted) evicted.push(host);
    flushSequences[host] = left.flushSequence;
    atUs = Math.max(atUs, left.atUs);
  }
  return { stored, branch, atUs, reload: { type: 'siteReload', flushSequences }, evicted };
}

/** Returns the head of a branch according to its journal. */
export function headOf({ mark, commands, forkUs }: StoredBranch): InstantUs {
  return Math.max(forkUs, mark?.atUs ?? 0, commands[commands.length - 1]?.atUs ?? 0);
}

/** Returns all host names without duplicates, since a client can be added again under the same name. */
function hostsOf(scenario: Scenario, commands: readonly Command[]): ReadonlySet<string> {
  const hosts = new Set(buildCluster(scenario).machines.map((one) => one.machine.host));
  for (const command of commands) {
    if (command.type === 'addBroker') hosts.add(brokerHost(command.brokerId));
    if (command.type === 'addProducer' || command.type === 'addConsumer') hosts.add(command.name);
  }
  return hosts;
}
