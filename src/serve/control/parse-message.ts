import { unknown } from 'valibot';
import { FLOW_GROUPS, type FlowWatch } from '../../projection/flow/flow-view.ts';
import { STORY_STAGES, type StoryWatch } from '../../projection/story/story-view.ts';
import type { ToControl } from '../../runtime/api/control.ts';
import {
  flag,
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  parseFailure,
  parseWith,
  real,
  tagged,
  text,
  type Parsed,
  type Parser,
} from '../../scenario/format/schema.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { LOG_LEVELS, type LogQuery } from '../../projection/logs/log-view.ts';

/** A message from the page whose command, if it has one, is not validated yet. */
export type PageMessage =
  | Exclude<ToControl, { type: 'command' }>
  | { readonly type: 'command'; readonly request: number; readonly command: unknown };

const MAX_LIST_ITEMS = 5000;
/** Kafka's protocol allows no longer string, and so no longer group id. */
const name = text({ max: 32_767 });
const names = list(name, MAX_LIST_ITEMS);
const number = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const timeUs = real({ min: -Number.MAX_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER });

/** Returns the parser of an object whose field `tag` selects its other fields. */
function variants(
  what: string,
  tag: 'type' | 'kind',
  options: Readonly<Record<string, Parameters<typeof object>[0]>>,
): Parser<unknown> {
  const parsers = Object.entries(options).map(([kind, fields]) => [kind, object({ [tag]: oneOf(kind), ...fields })]);
  return tagged(what, Object.fromEntries(parsers) as Record<string, Parser<unknown>>, tag);
}

const eventFilter = variants('an event filter', 'kind', {
  any: {},
  machine: { host: name },
  partition: { key: name },
  types: { types: names },
});

const seekTarget = variants('a seek target', 'kind', {
  moment: { atUs: timeUs },
  edge: {},
  previousStep: {},
  previousEvent: { of: eventFilter },
  nextEvent: { of: eventFilter },
});

const question = variants('a question', 'kind', {
  event: { id: number },
  logLine: { id: number },
  highWatermark: { key: name },
  leader: { key: name },
  lost: { key: name, nth: optional(number) },
  replica: { key: name, brokerId: number },
  machine: { host: name },
  message: { id: number },
  bottleneck: {},
  controller: {},
  quorum: {},
  processing: { groupId: name, key: name, offset: number },
} satisfies Record<WhyQuestion['kind'], unknown>);

const recordWatch = variants('a record', 'kind', {
  offset: { key: name, offset: number },
  sent: { client: name, value: text({ max: Infinity }), atUs: timeUs },
});

const flowWatch = object({
  focus: nullable(name),
  hidden: names,
  involving: optional(names),
  groups: list(oneOf(...FLOW_GROUPS), FLOW_GROUPS.length),
  separatesServers: flag,
  untilUs: nullable(timeUs),
  screenUs: real({ min: 0, max: 3_600_000_000 }),
  screens: integer({ min: 1, max: 1000 }),
  unfolded: list(timeUs, MAX_LIST_ITEMS),
} satisfies Record<keyof FlowWatch, unknown>);

const message = variants('a message', 'type', {
  want: {},
  command: { request: number, command: unknown() },
  look: { at: seekTarget },
  watchMessages: { which: oneOf('all', 'ofAdmins') },
  watchFiles: { watch: nullable(object({ host: name, path: nullable(name), from: number })) },
  watchZnodes: { host: nullable(name) },
  watchControllers: { watch: nullable(object({ focus: nullable(name) })) },
  watchStory: {
    watch: nullable(
      object({
        stage: oneOf(...STORY_STAGES),
        focus: name,
        topics: names,
        clients: nullable(names),
        followsSamples: flag,
        producer: optional(object({ host: name, topic: name, partitionCount: integer({ min: 0, max: 100_000 }) })),
        failoversUs: optional(list(timeUs, 8)),
        disk: optional(
          object({
            brokerId: number,
            columnCount: integer({ min: 1, max: 3 }),
            around: nullable(number),
            opened: nullable(number),
          }),
        ),
      } satisfies Record<keyof StoryWatch, unknown>),
    ),
  },
  watchPace: { isWatched: flag },
  findNextStep: { request: number },
  watchMetadataLog: { watch: nullable(object({ host: nullable(name), hidesRoutine: flag })) },
  watchFocus: {
    key: nullable(name),
    lanes: optional(list(object({ key: name, brokerId: number, around: list(number, 32) }), 32)),
  },
  watchClients: {
    watch: nullable(object({ producer: nullable(name), group: nullable(name), record: nullable(recordWatch) })),
  },
  watchMetrics: { series: nullable(names) },
  watchFlow: { watch: nullable(flowWatch) },
  openMessage: { request: number, id: number },
  readFiles: { request: number, host: name, prefix: name },
  readLogs: {
    request: number,
    query: object({
      hosts: names,
      level: oneOf(...LOG_LEVELS),
      find: text({ max: 1000 }),
      about: optional(object({ name, isTopic: flag })),
      foldsRepeats: flag,
      fromUs: timeUs,
      maxRows: number,
    } satisfies Record<keyof LogQuery, unknown>),
  },
  readClientTrace: { request: number, fromUs: timeUs },
  askWhy: { request: number, question },
} satisfies Record<ToControl['type'], unknown>) as Parser<PageMessage>;

/** Parses the text of a message from the page. An error names the offending field and the reason. */
export function parsePageMessage(json: string): Parsed<PageMessage> {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return parseFailure('', 'expected JSON');
  }
  return parseWith(message, value);
}
