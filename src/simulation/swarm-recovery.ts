import { numberConfig } from '../engine/configs/effective-configs.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import { exempt } from '../engine/invariants/exemptions.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { issueCommand } from '../engine/world/world.ts';
import { failoverBound, nowMs, type ScheduleHost } from './fault-schedule.ts';
import { kill, pause } from './faults.ts';
import type { Progress } from './liveness.ts';
import { GROUP, healMembers } from './members.ts';
import { STABLE_TOPIC } from './operator.ts';
import { oneIn, pick, type Prng } from './prng.ts';
import { isSwarmProcessor, PROCESSOR_GROUP, stopFencedProcessors } from './processors.ts';
import { healProducers, TRANSACTIONAL_PRODUCER } from './producers.ts';
import { hasFailedOver, toleratedFault } from './tolerated-faults.ts';
import { isShareWorker } from './share-workers.ts';
import { starvedClients } from './starved-clients.ts';

const STEP_MS = 1000;
/** A starved client is not recognized while one of its brokers is in reconnect backoff, which is over within this time. */
const BACKOFF_MS = 5000;

/** The machines that stay failed while the others must recover. */
interface FailedMachines {
  readonly servers: readonly string[];
  readonly client: string | null;
}

/**
 * Fails up to two servers that a healthy cluster can spare, and sometimes a client, and leaves them failed. Returns what
 * has not recovered within its bound. If everything has, it undoes the faults.
 */
export function recoverWithoutRepair(host: ScheduleHost, progress: Progress, prng: Prng): readonly string[] {
  const { world } = host.player;
  const undos: Command[] = [];
  const servers: string[] = [];
  // Only an expiring lock frees the records of a share consumer that stays paused.
  const client = oneIn(prng, 3)
    ? pick(prng, ['member-1', TRANSACTIONAL_PRODUCER])
    : (world.topology.hosts.find(isShareWorker) ?? null);
  if (client !== null) issue(world, pick(prng, [kill, pause])(client).commands);
  for (let count = pick(prng, [1, 2]); count > 0; count--) {
    const fault = toleratedFault(world, prng);
    if (fault === null) break;
    issue(world, fault.commands);
    undos.push(...fault.undo);
    servers.push(fault.machine);
    const problems = problemsAfter(host, client, failoverBound(world), () =>
      hasFailedOver(world, fault.machine) ? [] : [`the cluster did not fail over from ${fault.machine}`],
    );
    if (problems.length > 0) return problems;
  }
  const problems = waitForClients(host, progress, { servers, client });
  if (problems.length === 0) issue(world, undos);
  return problems;
}

/**
 * Plays until the clients work again, and returns what has not resumed within the bound. If a client was starved of
 * metadata, the bound counts from the end of that. A client that is still starved at the first bound is restarted.
 */
export function waitForClients(host: ScheduleHost, progress: Progress, failed: FailedMachines): readonly string[] {
  const { world, checker } = host.player;
  // Responses that were under way when the faults began are no progress.
  const sinceUs = world.nowUs + 1000 * STEP_MS;
  const lastStarvedMs = new Map<string, number>();
  const observe = (): readonly string[] => {
    for (const client of starvedClients(world, failed.servers)) lastStarvedMs.set(client, nowMs(world));
    return lastProgress(world, progress, failed.client).flatMap(([what, atUs = 0]) =>
      atUs < sinceUs ? [`${what} did not resume`] : [],
    );
  };
  const boundMs = clientBoundMs(world);
  const problems = problemsAfter(host, failed.client, () => boundMs, observe);
  const wasStarved = lastStarvedMs.size > 0;
  if (problems.length === 0 || !exempt(checker.checkerState, { 'starved-metadata': wasStarved })) return problems;
  const restarts = [...lastStarvedMs].flatMap(([client, atMs]) =>
    atMs > nowMs(world) - BACKOFF_MS ? kill(client) : [],
  );
  for (const { commands } of restarts) issue(world, commands);
  host.advance(nowMs(world) + STEP_MS);
  for (const { undo } of restarts) issue(world, undo);
  const remainingMs = Math.max(...lastStarvedMs.values()) + boundMs - nowMs(world);
  return problemsAfter(host, failed.client, () => remainingMs, observe);
}

/** Plays until there are no problems or the bound has passed, and returns those that are left. */
function problemsAfter(
  host: ScheduleHost,
  failedClient: string | null,
  boundMs: () => number,
  problemsNow: () => readonly string[],
): readonly string[] {
  const { world, checker } = host.player;
  for (const startMs = nowMs(world); violationsOf(checker).length === 0;) {
    host.advance(nowMs(world) + STEP_MS);
    const problems = problemsNow();
    if (problems.length === 0 || nowMs(world) >= startMs + boundMs())
      return problems.map((problem) => `${problem} within ${boundMs() / 1000} s`);
    // An application restarts a client that a timeout has fenced.
    const repairs = [...healProducers(world), ...healMembers(world), ...stopFencedProcessors(world)];
    issue(
      world,
      repairs.filter((command) => 'machine' in command && command.machine !== failedClient),
    );
  }
  return [];
}

function issue(world: World, commands: readonly Command[]): void {
  for (const command of commands) issueCommand(world, command);
}

function lastProgress(
  world: World,
  last: Progress,
  failedClient: string | null,
): (readonly [string, number | undefined])[] {
  const commits = failedClient !== TRANSACTIONAL_PRODUCER && runnerOf(world, TRANSACTIONAL_PRODUCER) !== undefined;
  return [
    ...clusterImage(world)
      .partitions.filter(({ topic }) => topic === STABLE_TOPIC)
      .flatMap(({ key }) => [
        [`writes to ${key}`, last.written.get(key)] as const,
        [`reads of ${key}`, last.read.get(key)] as const,
        [`reads of ${key} by group ${GROUP}`, last.readInGroup.get(key)] as const,
        ...(world.topology.hosts.some(isShareWorker)
          ? [[`acknowledgments of ${key}`, last.shares.get(key)?.finishedUs] as const]
          : []),
      ]),
    [`commits of group ${GROUP}`, last.groupCommittedUs],
    ...(commits ? [['transactions', last.committedUs] as const] : []),
    ...(world.topology.hosts.some(isSwarmProcessor)
      ? [[`commits of group ${PROCESSOR_GROUP}`, last.processedUs] as const]
      : []),
  ];
}

/**
 * Allows for a client and then a coordinator to give up on a request and on a connection to a silent broker, and for a
 * group to expel a silent member. The swarm's transactions time out sooner than that.
 */
function clientBoundMs({ profile: { brokerConfigs, consumerConfigs } }: World): number {
  const broker = (name: string): number => numberConfig('broker', name, brokerConfigs);
  const consumer = (name: string): number => numberConfig('consumer', name, consumerConfigs);
  const giveUpMs = (config: typeof broker): number =>
    config('request.timeout.ms') + config('socket.connection.setup.timeout.ms');
  return (
    giveUpMs(consumer) +
    giveUpMs(broker) +
    Math.max(consumer('max.poll.interval.ms'), broker('group.consumer.session.timeout.ms'))
  );
}
