import { exceptionName } from '../../../engine/client/admin/exceptions.ts';
import type { ErrorName } from '../../../engine/protocol/errors.ts';
import { addsClient } from '../../../engine/world/client-kinds.ts';
import { profileOf } from '../../../engine/world/cluster.ts';
import type { ClusterSpec, Scenario } from '../../../engine/world/scenario.ts';
import { timingProfile } from '../../../engine/world/timing-profile.ts';
import { newPlayer, playUntil } from '../../../runtime/in-process/player.ts';
import { BROKER_CONFIGS, type ClientEvent, type Row } from './row.ts';

/** The time by which the broker has started and the topics exist. */
const SCRIPT_START_MS = 10_000;

/** Plays a row on the simulated clients and returns their events. Throws if a command is rejected. */
export function playSimulated(row: Row, cluster: Partial<ClusterSpec> = {}): readonly ClientEvent[] {
  const events: ClientEvent[] = [];
  const player = newPlayer(scenarioOf(row, cluster), {
    onTrace: ({ id, event }) => {
      const atMs = id.atUs / 1000 - SCRIPT_START_MS;
      if (atMs >= 0 && 'client' in event) events.push(withExceptionName({ ...event, atMs }));
    },
  });
  playUntil(player, SCRIPT_START_MS + row.untilMs);
  const [rejection] = player.rejections;
  if (rejection !== undefined) throw new Error(`${rejection.command.type} was rejected: ${rejection.reason}`);
  return events;
}

function scenarioOf({ name, topics, script, untilMs }: Row, cluster: Partial<ClusterSpec>): Scenario {
  const processStartMs = profileOf(timingProfile('kafka', 'kraft'), 'client').processStartUs / 1000;
  return {
    format: 1,
    name: 'java-clients',
    title: { en: name, ko: name },
    seed: 1,
    cluster: {
      mode: 'kraft',
      timing: 'kafka',
      epochMs: 1_700_000_000_000,
      brokers: [{ brokerId: 1 }],
      brokerConfigs: BROKER_CONFIGS,
      topics: topics.map((topic) => ({ ...topic, replicationFactor: 1 })),
      producers: [],
      consumers: [],
      ...cluster,
    },
    // A Java client needs no process of its own, so a simulated one is launched early enough to start at its time.
    commands: script.map(({ atMs, command }) => ({
      atMs: SCRIPT_START_MS + atMs + (addsClient(command) ? -processStartMs : 1),
      command,
    })),
    claims: [],
    untilMs: SCRIPT_START_MS + untilMs,
  };
}

/** Replaces an error code such as `MESSAGE_TOO_LARGE` with the name of the exception that Java throws for it. */
function withExceptionName(event: ClientEvent): ClientEvent {
  if (!('error' in event) || event.error === null || !/^[A-Z_]+$/.test(event.error)) return event;
  return { ...event, error: exceptionName(event.error as ErrorName) };
}
