import * as v from 'valibot';
import { LIMITS } from '../../engine/kernel/limits.ts';
import { FAULT_ACTIONS } from '../../engine/machine/request-fault.ts';
import {
  expected,
  flag,
  integer,
  isObject,
  object,
  oneOf,
  optional,
  real,
  record,
  text,
} from '../../scenario/format/schema.ts';
import type { Cluster } from './api.ts';
import { ZONE_ACTIONS } from '../../engine/world/zone-spec.ts';

export type MethodName = Exclude<keyof Cluster, symbol | 'bootstrapServers'>;

/** A method of a cluster. Over HTTP, all its fields form one object. In `ctl`, the optional ones are flags. */
export interface Method {
  readonly summary: string;
  /** The fields that the library takes as its first arguments, in order. */
  readonly positional?: v.ObjectEntries;
  /** The fields of the topic or fault that the library takes as one object. */
  readonly subject?: v.ObjectEntries;
  /** The fields of the library's last argument, which is optional. */
  readonly options?: v.ObjectEntries;
}

export const CONFIGS = record(
  v.union([v.string(), v.number(), v.boolean()], expected('text, a number, true or false')),
  LIMITS.configEntries,
);

const name = text({ min: 1, max: LIMITS.nameChars });
/** A client id, group id or transactional id can be any string of the protocol. */
const id = text({ max: 32_767 });
const natural = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const server = v.union([natural, name], expected('a node id or a host name'));
const linkEnd = v.union(
  [natural, name, object({ clientId: id })],
  expected('a node id, a host name or {"clientId": ...}'),
);
const LINK = { from: linkEnd, to: linkEnd };
const PARTITION = { topic: name, partition: natural };
const WAIT = { timeoutMs: optional(natural) };

export const TOPIC_FIELDS = {
  name,
  partitions: optional(integer({ min: 1, max: LIMITS.partitions })),
  replicationFactor: optional(integer({ min: 1, max: LIMITS.replicas })),
  configs: optional(CONFIGS),
};

export const FAULT_FIELDS = {
  api: name,
  action: oneOf(...FAULT_ACTIONS),
  clientId: optional(id),
  topic: optional(name),
  count: optional(integer({ min: 1, max: 1_000_000 })),
  delayMs: optional(integer({ min: 1, max: 3_600_000 })),
  error: optional(name),
};

/** The methods of a cluster. The library's object, the HTTP API, `highwater ctl` and docs/test/control.md derive from this. */
export const METHODS: Readonly<Record<MethodName, Method>> = {
  kill: { summary: 'send SIGKILL to a server', positional: { server } },
  shutdown: {
    summary: 'send SIGTERM to a server, and wait until it has exited',
    positional: { server },
    options: WAIT,
  },
  restart: {
    summary: 'start a server, after shutting it down if it is running',
    positional: { server },
    options: WAIT,
  },
  pause: { summary: 'send SIGSTOP to a server', positional: { server } },
  resume: { summary: 'send SIGCONT to a server', positional: { server } },
  powerOff: { summary: "cut a server's power, which may lose unflushed data", positional: { server } },
  replaceDisk: { summary: 'kill a server and give it an empty disk', positional: { server } },
  zone: {
    summary: `apply an action to a zone: ${ZONE_ACTIONS.join(', ')}`,
    positional: { rack: name, action: oneOf(...ZONE_ACTIONS) },
    options: WAIT,
  },
  cutLink: { summary: 'cut a network link', positional: LINK, options: { oneWay: optional(flag) } },
  delayLink: {
    summary: "set a link's latency in each direction",
    positional: { ...LINK, latencyMs: real({ min: 0, max: LIMITS.timeMs }) },
  },
  healLink: { summary: "remove a link's cut and delay", positional: LINK },
  injectFault: {
    summary: `apply an action to the next matching requests: ${FAULT_ACTIONS.join(', ')}`,
    subject: FAULT_FIELDS,
  },
  clearFaults: { summary: 'remove the injected faults that no request has matched yet' },
  faults: { summary: 'return every injected fault, and how often it has fired' },
  addBroker: { summary: 'add a broker, and return its id', options: { rack: optional(name), ...WAIT } },
  createTopic: { summary: 'create a topic, and wait for its leaders', subject: TOPIC_FIELDS, options: WAIT },
  leaderOf: { summary: "wait for a partition's leader, and return its id", positional: PARTITION, options: WAIT },
  coordinatorOf: {
    summary: 'wait for the coordinator of a group (the default type) or a transaction, and return its id',
    positional: { id },
    options: { type: optional(oneOf('group', 'transaction')), ...WAIT },
  },
  describe: { summary: 'return the brokers, topics, groups and client ids' },
  describeGroup: {
    summary: 'wait for a consumer or share group, and return its members, offsets and lag',
    positional: { groupId: id },
    options: WAIT,
  },
  readRecords: {
    summary: "wait for a partition's high watermark, and return the records below it",
    positional: PARTITION,
    options: { fromOffset: optional(natural), limit: optional(natural), ...WAIT },
  },
  waitFor: {
    summary: 'wait until the result of describe meets a condition',
    positional: { condition: v.custom(isObject, expected('a part of a description, as a JSON object')) },
    options: WAIT,
  },
  violations: { summary: "return the violations of Kafka's guarantees so far" },
  stop: { summary: 'stop the cluster, and discard its data' },
};

export const METHOD_NAMES = Object.keys(METHODS) as readonly MethodName[];

/** The HTTP API serves each method at this path followed by its name. */
export const API_PATH = '/api/';

export function fieldsOf({ positional, subject, options }: Method): v.ObjectEntries {
  return { ...positional, ...subject, ...options };
}

export function callMethod(cluster: Cluster, method: MethodName, args: readonly unknown[]): Promise<unknown> {
  return (cluster[method] as (...given: readonly unknown[]) => Promise<unknown>)(...args);
}
