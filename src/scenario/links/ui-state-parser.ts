import { FLOW_GROUPS } from '../../projection/flow/flow-view.ts';
import {
  flag,
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  real,
  tagged,
  text,
  type Parser,
} from '../format/schema.ts';
import type { SharedUiState } from './shared-run.ts';
import { CODEC_SAMPLES, MAIN_VIEWS, INSPECTOR_TABS, PANEL_TABS, LEVELS } from './view-state.ts';
import { LANGUAGES } from '../../engine/kernel/language.ts';

/** Host names have at most 60 characters and topic names 300. A path contains several names. */
const name = text({ min: 1, max: 320 });
const path = text({ min: 1, max: 2000 });

const machine = object({ kind: oneOf('machine'), host: name });
const selected = tagged(
  'a selection type',
  {
    machine,
    link: object({ kind: oneOf('link'), a: name, b: name }),
    message: object({ kind: oneOf('message'), id: integer({ min: 0, max: Number.MAX_SAFE_INTEGER }) }),
    partition: object({ kind: oneOf('partition'), key: name }),
    topic: object({ kind: oneOf('topic'), topic: name }),
    group: object({ kind: oneOf('group'), group: name }),
    quorum: object({ kind: oneOf('quorum') }),
  },
  'kind',
);
const client = tagged(
  'a client',
  {
    producer: object({ kind: oneOf('producer'), host: name }),
    consumer: object({ kind: oneOf('consumer'), host: name }),
    group: object({ kind: oneOf('group'), group: name }),
  },
  'kind',
);

const id = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const why = tagged(
  'a question',
  {
    event: object({ kind: oneOf('event'), id }),
    message: object({ kind: oneOf('message'), id }),
    logLine: object({ kind: oneOf('logLine'), id }),
    highWatermark: object({ kind: oneOf('highWatermark'), key: name }),
    leader: object({ kind: oneOf('leader'), key: name }),
    lost: object({
      kind: oneOf('lost'),
      key: name,
      nth: optional(integer({ min: 1, max: Number.MAX_SAFE_INTEGER })),
    }),
    replica: object({ kind: oneOf('replica'), key: name, brokerId: integer({ min: 0, max: 1000 }) }),
    machine,
    processing: object({
      kind: oneOf('processing'),
      groupId: name,
      key: name,
      offset: integer({ min: 0, max: Number.MAX_SAFE_INTEGER }),
    }),
    controller: object({ kind: oneOf('controller') }),
    quorum: object({ kind: oneOf('quorum') }),
    bottleneck: object({ kind: oneOf('bottleneck') }),
  },
  'kind',
);

const flow = object({
  hidden: list(name, 1000),
  without: list(oneOf(...FLOW_GROUPS), FLOW_GROUPS.length),
  separatesServers: flag,
  allPartitions: flag,
  zoom: real({ min: 0.25, max: 8 }),
  unfolded: list(real({ min: 0, max: Number.MAX_SAFE_INTEGER }), 1000),
});

/** Parses the UI state in a compressed link. */
export const uiStateParser: Parser<SharedUiState> = object({
  language: optional(oneOf(...LANGUAGES)),
  partition: optional(name),
  selected: optional(selected),
  inspector: optional(oneOf(...INSPECTOR_TABS)),
  panel: optional(oneOf(...PANEL_TABS)),
  view: optional(oneOf(...MAIN_VIEWS)),
  stage: optional(oneOf(...LEVELS)),
  details: optional(flag),
  broker: optional(integer({ min: 0, max: Number.MAX_SAFE_INTEGER })),
  batch: optional(integer({ min: 0, max: Number.MAX_SAFE_INTEGER })),
  producer: optional(name),
  codecs: optional(oneOf(...CODEC_SAMPLES)),
  failovers: optional(flag),
  topics: optional(name),
  group: optional(name),
  quorum: optional(flag),
  flow: optional(flow),
  flowOf: optional(selected),
  client: optional(client),
  znode: optional(object({ host: nullable(name), path: nullable(path) })),
  why: optional(why),
  file: optional(object({ host: name, path: nullable(path), from: integer({ min: 0, max: Number.MAX_SAFE_INTEGER }) })),
});
