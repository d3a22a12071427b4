import type { LocalizedText } from '../format/lesson.ts';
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
    const words = describeLine(line);
    return words === null ? [] : [{ seconds: (line.ms - beganMs) / 1000, words, operatorAction: actionOf(line) }];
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

const SIGNALS: Readonly<Record<string, (host: LocalizedText) => LocalizedText>> = {
  KILL: ({ en, ko }) => ({ en: `${en} killed (SIGKILL)`, ko: `${ko} 강제 종료(SIGKILL)` }),
  TERM: ({ en, ko }) => ({ en: `${en} begins a graceful shutdown (SIGTERM)`, ko: `${ko} 정상 종료 시작(SIGTERM)` }),
  STOP: ({ en, ko }) => ({ en: `${en} paused (SIGSTOP)`, ko: `${ko} 일시 정지(SIGSTOP)` }),
  CONT: ({ en, ko }) => ({ en: `${en} resumed (SIGCONT)`, ko: `${ko} 재개(SIGCONT)` }),
};

/** Returns the full name of a recorded host, because some recorded values, such as "b1", look like host names. */
function hostName(host: string): LocalizedText {
  const id = host.replace(/^\D+/, '');
  return host.startsWith('zk')
    ? { en: `ZooKeeper server ${id}`, ko: `주키퍼 서버 ${id}` }
    : { en: `Broker ${id}`, ko: `브로커 ${id}` };
}

/** Describes a recorded line, or returns null if it is irrelevant to learners. */
function describeLine(line: Line): LocalizedText | null {
  const text = (field: string): string => String(line[field]);
  switch (line.event) {
    case 'signal':
      return SIGNALS[text('signal')]?.(hostName(text('target'))) ?? null;
    case 'start':
      return { en: `${hostName(text('target')).en} started`, ko: `${hostName(text('target')).ko} 시작` };
    case 'createPartitions':
      return {
        en: `Partition count of ${text('topic')} set to ${text('to')}`,
        ko: `${text('topic')}의 파티션을 ${text('to')}개로 변경`,
      };
    case 'alterPartitionReassignments':
      return {
        en: `Reassignment of ${text('topic')}-0 to brokers ${listed(line['replicas'])} requested`,
        ko: `${text('topic')}-0 재할당 요청: 브로커 ${listed(line['replicas'])}`,
      };
    case 'electLeaders':
      return { en: `${text('type')} election: ${text('result')}`, ko: `${text('type')} 선출: ${text('result')}` };
    case 'acked':
      return {
        en: `Record “${text('value')}” acknowledged at offset ${text('offset')}`,
        ko: `레코드 “${text('value')}” ack 받음, 오프셋 ${text('offset')}`,
      };
    case 'refused':
      return {
        en: `${rejectedSubject(line)} rejected: ${text('error')}`,
        ko: `${rejectedSubject(line)} 거부됨: ${text('error')}`,
      };
    case 'read':
      return {
        en: `Record values read by a consumer: ${readValues(line['records'])}`,
        ko: `컨슈머가 읽은 레코드 값: ${readValues(line['records'])}`,
      };
    case 'znode-gone':
      return { en: `${text('path')} deleted`, ko: `${text('path')} 삭제됨` };
    case 'znode':
      return describeZnode(text('path'), line['data']);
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

function describeZnode(path: string, data: unknown): LocalizedText | null {
  if (path === '/brokers/ids')
    return { en: `Registered brokers: ${listed(data)}`, ko: `등록된 브로커: ${listed(data)}` };
  if (typeof data !== 'object' || data === null) return null;
  if (path === '/controller' && 'brokerid' in data)
    return { en: `Broker ${String(data.brokerid)} is the controller`, ko: `컨트롤러: 브로커 ${String(data.brokerid)}` };
  const partition = /^\/brokers\/topics\/([^/]+)\/partitions\/(\d+)\/state$/.exec(path);
  if (partition === null || !('leader' in data) || !('isr' in data) || !('leader_epoch' in data)) return null;
  const key = `${partition[1]}-${partition[2]}`;
  const epoch = String(data.leader_epoch);
  if (data.leader === -1)
    return {
      en: `Partition ${key}: no leader, leader epoch ${epoch}, ISR ${listed(data.isr)}`,
      ko: `파티션 ${key}: 리더 없음, 리더 에포크 ${epoch}, ISR ${listed(data.isr)}`,
    };
  return {
    en: `Partition ${key}: leader is broker ${String(data.leader)}, leader epoch ${epoch}, ISR ${listed(data.isr)}`,
    ko: `파티션 ${key}: 리더 브로커 ${String(data.leader)}, 리더 에포크 ${epoch}, ISR ${listed(data.isr)}`,
  };
}

function listed(value: unknown): string {
  return Array.isArray(value) ? value.join(', ') : '';
}

/** Extracts the values from records in the form offset:epoch:value. */
function readValues(records: unknown): string {
  const values = Array.isArray(records) ? records.map((one) => String(one).split(':').at(2) ?? '') : [];
  return values.length === 0 ? '–' : values.join(', ');
}
