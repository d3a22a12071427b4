import type { InstantUs } from '../../engine/kernel/units.ts';
import { hasTarget, type Command } from '../../engine/world/command.ts';
import type { IssuedCommand, World } from '../../engine/world/world-state.ts';
import { shortened } from '../focus/log-records.ts';
import { isAction } from '../issued-commands.ts';
import type { StoryCause } from './story-view.ts';
import { dateAt } from '../clock.ts';

/** How long after its cause a story can last. This covers the default timeouts of a session and of a transaction. */
const STORY_US = 75_000_000;
/**
 * A story is replayed before a level can draw it, and a second under load costs many idle ones. This still covers a
 * broker's session timeout in both modes.
 */
const LOADED_STORY_US = 25_000_000;
/** The headline says what was done for this long after an action, and Auto does not hurry meanwhile. */
export const READING_US = 2_500_000;
/** No sample record is followed for this long after an action. */
export const ACTION_US = 20_000_000;
/** One sample record is followed in each interval of this length. */
export const SAMPLE_PERIOD_US = 8_000_000;
/** A story is read from this long before its cause, to know the requests that already wait. */
const LEAD_US = 10_000_000;
/** A sent record is followed through an action that comes this soon after it. */
const FOLLOW_US = 20_000_000;
const CLICK_US = 2_000_000;
/**
 * A served cluster has a command for each request of a real client. Its story ends after this many, because deriving a
 * story can replay all of them on the thread that serves the clients.
 */
const MAX_SEARCHED = 1000;

/** A record that a `produce` command gave to a producer. */
export interface SentRecord {
  readonly commandId: number;
  readonly atUs: InstantUs;
  readonly client: string;
  readonly key: string | null;
  readonly value: string | null;
  /** The record's timestamp is at least this. */
  readonly timestampMs: number;
  /** False if the scenario's script sent it. */
  readonly isMine: boolean;
}

/** What a story is about, which depends only on the commands so far and the time. */
export interface StoryFrame {
  readonly startUs: InstantUs;
  readonly cause: StoryCause | null;
  /** The machines that the cause names. One click can issue several commands. */
  readonly hosts: readonly string[];
  readonly sent: SentRecord | null;
}

export function storyFrameOf(world: World): StoryFrame {
  const { nowUs } = world;
  const actions = world.commands.slice(-MAX_SEARCHED).filter((issued) => issued.atUs <= nowUs && isAction(issued));
  const last = actions.at(-1);
  // The links of a served cluster are too short to see, and its traffic is too heavy to replay for long.
  const leadUs = world.scenario.cluster.timing === 'fast' ? LEAD_US / 10 : LEAD_US;
  if (last === undefined || nowUs - last.atUs >= storyUsOf(world))
    return { startUs: Math.max(0, nowUs - (nowUs % SAMPLE_PERIOD_US) - leadUs), cause: null, hosts: [], sent: null };
  const { id, atUs, command } = last;
  const produced = actions.findLast((one) => one.command.type === 'produce' && atUs - one.atUs < FOLLOW_US);
  return {
    startUs: Math.max(0, (produced ?? last).atUs - leadUs),
    cause: { commandId: id, atUs, type: command.type, host: hostOf(command) },
    hosts: actions.filter((one) => atUs - one.atUs < CLICK_US).flatMap((one) => hostOf(one.command) ?? []),
    sent: produced === undefined ? null : sentRecordOf(world, produced),
  };
}

/** Returns how long after its cause a story of this run can last. */
export function storyUsOf({ profile }: World): number {
  return profile.machine.hardware === null ? STORY_US : LOADED_STORY_US;
}

export function isSameFrame(a: StoryFrame, b: StoryFrame): boolean {
  return a.startUs === b.startUs && a.cause?.commandId === b.cause?.commandId;
}

function hostOf(command: Command): string | null {
  if ('machine' in command) return command.machine;
  if ('client' in command) return command.client ?? null;
  return hasTarget(command, 'topology') && 'name' in command ? command.name : null;
}

function sentRecordOf(world: World, { id, atUs, command }: IssuedCommand): SentRecord | null {
  if (command.type !== 'produce') return null;
  const { client, key, value, timestampMs } = command;
  return {
    commandId: id,
    atUs,
    client,
    key: key === null ? null : shortened(key),
    value: value === null ? null : shortened(value),
    timestampMs: timestampMs ?? Math.floor(dateAt(world, atUs)),
    isMine: !world.scenario.commands.some(
      (one) => one.command.type === 'produce' && Math.round(one.atMs * 1000) === atUs,
    ),
  };
}
