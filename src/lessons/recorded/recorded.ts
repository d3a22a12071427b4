import { catalog, localize, type LocalizedText } from '../../engine/kernel/language.ts';
import { recordedEn } from './recorded-en.ts';
import { recordedKo } from './recorded-ko.ts';
import timelines from './timelines.json' with { type: 'json' };

/** An event in a real cluster, timed from the first operator action. */
export interface RecordedEvent {
  readonly seconds: number;
  readonly words: LocalizedText;
  /** The operator action as an anchor names it, or null if the event is a consequence. */
  readonly operatorAction: string | null;
}

export type RecordedName = keyof typeof timelines;

export const RECORDED_NAMES: readonly string[] = Object.keys(timelines);

export function isRecorded(name: string): name is RecordedName {
  return Object.hasOwn(timelines, name);
}

/** Returns a timeline recorded from a real Kafka 3.9.1 cluster, starting at the first operator action. */
export function recordedEvents(name: RecordedName): readonly RecordedEvent[] {
  const lines: readonly Line[] = timelines[name];
  const created = lines.findIndex(({ event }) => event === 'createTopic');
  const first = lines.findIndex((line, i) => i > created && ACTIONS.has(line.event));
  const beganMs = lines[first]?.ms ?? 0;
  return lines.slice(first).flatMap((line) => {
    const words = localize(WORDS, (strings) => describeLine(line, strings) ?? '');
    return words.en === '' ? [] : [{ seconds: (line.ms - beganMs) / 1000, words, operatorAction: actionOf(line) }];
  });
}

interface Line {
  readonly ms: number;
  readonly event: string;
  readonly [field: string]: unknown;
}

const ACTIONS = new Set(['signal', 'start', 'createPartitions', 'alterPartitionReassignments', 'electLeaders']);

function actionOf(line: Line): string | null {
  if (!ACTIONS.has(line.event)) return null;
  return [line['signal'] ?? line.event, line['target'] ?? line['type']]
    .filter((word) => typeof word === 'string')
    .join(' ');
}

const WORDS = catalog({ en: recordedEn, ko: recordedKo });
type Words = typeof recordedEn;

/** Returns the full name of a recorded host, because some recorded values, such as "b1", look like host names. */
function hostName(host: string, words: Words): string {
  const id = host.replace(/^\D+/, '');
  return host.startsWith('zk') ? words.zooKeeper(id) : words.broker(id);
}

/** Describes a recorded line, or returns null if it is irrelevant to learners. */
function describeLine(line: Line, words: Words): string | null {
  const text = (field: string): string => String(line[field]);
  switch (line.event) {
    case 'signal':
      return words.signals[text('signal')]?.(hostName(text('target'), words)) ?? null;
    case 'start':
      return words.started(hostName(text('target'), words));
    case 'createPartitions':
      return words.partitionCount(text('topic'), text('to'));
    case 'alterPartitionReassignments':
      return words.reassignment(text('topic'), listed(line['replicas']));
    case 'electLeaders':
      return words.election(text('type'), text('result'));
    case 'acked':
      return words.acknowledged(text('value'), text('offset'));
    case 'refused':
      return words.rejected(rejectedSubject(line), text('error'));
    case 'read':
      return words.read(readValues(line['records']));
    case 'znode-gone':
      return words.deleted(text('path'));
    case 'znode':
      return describeZnode(text('path'), line['data'], words);
    default:
      return null;
  }
}

const MAX_NAME_CHARS = 24;

/** Names the rejected item: a record by its value, or a request by its admin client method. */
function rejectedSubject(line: Line): string {
  if ('value' in line) return `“${String(line['value'])}”`;
  const request = ['createTopic', 'createPartitions', 'deleteTopic'].find((name) => name in line);
  if (request === undefined) return line.event;
  const asked = line[request];
  if (typeof asked !== 'string') return `${request} ${String(asked)}`;
  return `${request} “${asked.length > MAX_NAME_CHARS ? `${asked.slice(0, MAX_NAME_CHARS)}…` : asked}”`;
}

function describeZnode(path: string, data: unknown, words: Words): string | null {
  if (path === '/brokers/ids') return words.registered(listed(data));
  if (typeof data !== 'object' || data === null) return null;
  if (path === '/controller' && 'brokerid' in data) return words.controller(String(data.brokerid));
  const partition = /^\/brokers\/topics\/([^/]+)\/partitions\/(\d+)\/state$/.exec(path);
  if (partition === null || !('leader' in data) || !('isr' in data) || !('leader_epoch' in data)) return null;
  const key = `${partition[1]}-${partition[2]}`;
  const epoch = String(data.leader_epoch);
  if (data.leader === -1) return words.noLeader(key, epoch, listed(data.isr));
  return words.leader(key, String(data.leader), epoch, listed(data.isr));
}

function listed(value: unknown): string {
  return Array.isArray(value) ? value.join(', ') : '';
}

/** Extracts the values from records in the form offset:epoch:value. */
function readValues(records: unknown): string {
  const values = Array.isArray(records) ? records.map((one) => String(one).split(':').at(2) ?? '') : [];
  return values.length === 0 ? '–' : values.join(', ');
}
