import { NO_CODECS } from '../kernel/codecs.ts';
import { emptyMap } from '../kernel/persistent-map.ts';
import { emptyTree, type FileTree } from '../kernel/files.ts';
import { utf8Encode } from '../kernel/bytes.ts';
import { HEALTHY_DISK, type StepContext } from '../kernel/machine-contract.ts';
import type { DiskEffect, SystemEffect } from '../kernel/system.ts';
import { performEffect } from '../kernel/perform-effect.ts';
import {
  type ApiName,
  type RequestBodies,
  type ResponseBodies,
  API_VERSIONS,
  LATEST_VERSIONS,
} from '../protocol/generated/apis.ts';
import {
  fetchRequest,
  fetchRequestFetchPartition,
  type FetchRequest,
  type FetchRequestFetchPartition,
} from '../protocol/generated/fetch-request.ts';
import {
  leaderAndIsrRequest,
  leaderAndIsrRequestLeaderAndIsrPartitionState,
  type LeaderAndIsrRequestLeaderAndIsrPartitionState,
} from '../protocol/generated/leader-and-isr-request.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataBroker,
  updateMetadataRequestUpdateMetadataPartitionState,
  type UpdateMetadataRequestUpdateMetadataPartitionState,
} from '../protocol/generated/update-metadata-request.ts';
import { resolveFeatures, type Features } from '../protocol/features.ts';
import { makeRequest, makeResponse } from '../protocol/frames.ts';
import { buildBatch } from '../protocol/record-batch.ts';
import type { RequestFrame, WireMessage } from '../protocol/wire.ts';
import { startBroker } from './broker.ts';
import { resolveBrokerConfig } from './contract/broker-config.ts';
import { requirePartition, type BrokerState } from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { loadLogs } from './logs/log-manager.ts';
import type { LeaderRole, Partition } from './partition/partition.ts';
import type { BrokerTrace } from './contract/trace.ts';
import { type AdapterState, newAdapter } from '../control-plane/zookeeper/broker-adapter/adapter-state.ts';
import {
  type AdapterEffect,
  brokerScope,
  type AdapterScope,
  type AdapterInput,
} from '../control-plane/zookeeper/broker-adapter/contract.ts';
import { stepZkBroker } from '../control-plane/zookeeper/broker-adapter/adapter.ts';
import { ZERO_UUID } from '../protocol/codec.ts';

/** A broker whose inputs and clock are driven by the test. */
export interface TestBroker {
  state: BrokerState;
  adapter: AdapterState;
  nowUs: number;
  /** Effects of the latest step. */
  effects: AdapterEffect[];
  /** Everything traced since the start. */
  readonly traces: BrokerTrace[];
  nextRequestId: number;
  nextConnection: number;
  /** A counter that supplies the random values for member ids. All other random draws return 0. */
  nextMember: number;
  readonly timers: Map<string, number>;
}

export const TOPIC = 'orders';
export const TOPIC_ID = '0123456789abcdef0123456789abcdef';
export const EPOCH_MS = 1_700_000_000_000;
export const CONTROLLER_EPOCH = 5;

/** Creates a test broker. `files` is the disk contents left by a clean shutdown. */
export function newTestBroker(
  brokerId: number,
  configs: Readonly<Record<string, string>> = {},
  {
    files = emptyTree(),
    rack = null,
    features = {},
  }: { readonly files?: FileTree; readonly rack?: string | null; readonly features?: Partial<Features> } = {},
): TestBroker {
  const config = resolveBrokerConfig(configs);
  const scope = scopeOf({ nowUs: 0, nextConnection: 1, nextMember: 1 });
  const logDirs = { online: config.logDirs, offline: [] };
  const outcome = loadLogs(
    files,
    { logDirs, cleanDirs: logDirs.online, brokerConfigs: configs, topicConfigs: emptyMap() },
    brokerScope(scope),
  );
  if (!outcome.ok) throw new Error(outcome.message);
  const identity = { brokerId, rack, host: `b${brokerId}`, port: 9092, clusterId: 'test' };
  const state = startBroker(
    { identity, config, features: resolveFeatures(features), loaded: outcome.loaded, topicConfigs: emptyMap() },
    brokerScope(scope),
  );
  const broker: TestBroker = {
    state,
    adapter: newAdapter(EPOCH_MS),
    nowUs: 0,
    effects: [],
    traces: [],
    nextRequestId: 1,
    nextConnection: 1,
    nextMember: 1,
    timers: new Map(),
  };
  collect(broker, scope);
  step(broker, { type: 'registered', brokerEpoch: 100 + brokerId });
  return broker;
}

function scopeOf(broker: { readonly nowUs: number; nextConnection: number; nextMember: number }): AdapterScope {
  const context: StepContext = {
    nowUs: broker.nowUs,
    nowMs: EPOCH_MS + Math.floor(broker.nowUs / 1000),
    draw: (purpose) => (purpose === 'member-id' ? broker.nextMember++ : 0),
    allocate: (sizeBytes) => new Uint8Array(sizeBytes),
    codecs: NO_CODECS,
    nextConnection: () => broker.nextConnection++,
    ...HEALTHY_DISK,
  };
  return { context, effects: [] };
}

export function step(broker: TestBroker, input: AdapterInput): readonly AdapterEffect[] {
  const scope = scopeOf(broker);
  ({ broker: broker.state, adapter: broker.adapter } = stepZkBroker(
    { broker: broker.state, adapter: broker.adapter },
    input,
    scope,
  ));
  return collect(broker, scope);
}

/** Runs a broker function with a step scope, but does not deliver the queued coordinator events. */
export function runInStep(
  broker: TestBroker,
  change: (state: BrokerState, scope: BrokerScope) => BrokerState,
): readonly AdapterEffect[] {
  const scope = scopeOf(broker);
  broker.state = change(broker.state, brokerScope(scope));
  return collect(broker, scope);
}

function collect(broker: TestBroker, scope: AdapterScope): readonly AdapterEffect[] {
  broker.effects = scope.effects.slice();
  for (const effect of scope.effects) {
    if (effect.type === 'trace') broker.traces.push(effect.event);
    if (effect.type === 'setTimer') broker.timers.set(`${effect.owner}/${effect.name}`, effect.atUs);
    if (effect.type === 'cancelTimer') broker.timers.delete(`${effect.owner}/${effect.name}`);
  }
  return broker.effects;
}

/** Returns the file tree after applying the disk effects. */
export function writtenFiles(files: FileTree, effects: readonly AdapterEffect[]): FileTree {
  return effects.reduce((tree, effect) => (isDiskEffect(effect) ? performEffect(tree, effect) : tree), files);
}

function isDiskEffect(effect: AdapterEffect): effect is Extract<AdapterEffect, DiskEffect> {
  return ['append', 'write', 'replace', 'resize', 'rename', 'delete'].includes(effect.type);
}

/** Advances time, firing the due timers in order, and returns all effects. */
export function advance(broker: TestBroker, ms: number): readonly AdapterEffect[] {
  const untilUs = broker.nowUs + ms * 1000;
  const effects: AdapterEffect[] = [];
  for (;;) {
    const due = [...broker.timers]
      .filter(([, atUs]) => atUs <= untilUs)
      .sort((a, b) => a[1] - b[1] || (a[0] < b[0] ? -1 : 1))[0];
    if (due === undefined) break;
    const [key, atUs] = due;
    broker.timers.delete(key);
    broker.nowUs = Math.max(broker.nowUs, atUs);
    const slash = key.indexOf('/');
    effects.push(...step(broker, { type: 'timer', owner: key.slice(0, slash), name: key.slice(slash + 1) }));
  }
  broker.nowUs = untilUs;
  return effects;
}

/** Sends a request and returns its id. An immediate response is in `broker.effects`. */
export function request<Api extends ApiName>(
  broker: TestBroker,
  api: Api,
  body: RequestBodies[Api],
  clientId = 'client',
  version = API_VERSIONS[broker.state.features.release][api]?.[1] ?? LATEST_VERSIONS[api],
): number {
  const requestId = broker.nextRequestId++;
  const frame = makeRequest({ api, version, correlationId: requestId, clientId, body }) as RequestFrame;
  step(broker, { type: 'request', requestId, frame, clientHost: clientId });
  return requestId;
}

/** Returns a request's response from the effects, or null if it is still delayed. */
export function responseTo<Api extends ApiName>(
  effects: readonly AdapterEffect[],
  requestId: number,
  api: Api,
): ResponseBodies[Api] | null {
  for (const effect of effects)
    if (effect.type === 'respond' && effect.requestId === requestId && effect.api === api)
      return effect.body as ResponseBodies[Api];
  return null;
}

export interface TestPartitionState extends Partial<LeaderAndIsrRequestLeaderAndIsrPartitionState> {
  readonly leader: number;
  readonly replicas: readonly number[];
}

/** Sends UpdateMetadata with the given live brokers and state of `orders-0`. */
export function sendUpdateMetadata(
  broker: TestBroker,
  brokers: readonly number[],
  partition: Partial<UpdateMetadataRequestUpdateMetadataPartitionState> | null = null,
  controllerEpoch = CONTROLLER_EPOCH,
): void {
  const partitionStates =
    partition === null ? [] : [updateMetadataRequestUpdateMetadataPartitionState({ controllerEpoch, ...partition })];
  const liveBrokers = brokers.map((id) =>
    updateMetadataRequestUpdateMetadataBroker({
      id,
      rack: null,
      endpoints: [{ port: 9092, host: `b${id}`, listener: 'PLAINTEXT', securityProtocol: 0 }],
    }),
  );
  request(
    broker,
    'UpdateMetadata',
    updateMetadataRequest({
      controllerId: 1,
      controllerEpoch,
      topicStates: partition === null ? [] : [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates }],
      liveBrokers,
    }),
  );
}

/**
 * Sends LeaderAndIsr for `orders-0`, responds to any config read with `topicConfigs` and returns the partition's error
 * code.
 */
export function sendLeaderAndIsr(
  broker: TestBroker,
  overrides: TestPartitionState,
  topicConfigs: Readonly<Record<string, string>> = {},
  controllerEpoch = CONTROLLER_EPOCH,
): number {
  const state = leaderAndIsrRequestLeaderAndIsrPartitionState({
    controllerEpoch,
    isr: overrides.replicas,
    ...overrides,
  });
  const id = request(
    broker,
    'LeaderAndIsr',
    leaderAndIsrRequest({
      controllerId: 1,
      controllerEpoch,
      topicStates: [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates: [state] }],
    }),
    'controller',
  );
  const requested = broker.effects.find((effect) => effect.type === 'zk');
  if (requested !== undefined && requested.type === 'zk') {
    const data = JSON.stringify({ version: 1, config: topicConfigs });
    const stat = {
      czxid: 1,
      mzxid: 1,
      pzxid: 1,
      ctimeMs: 0,
      mtimeMs: 0,
      version: 0,
      cversion: 0,
      ephemeralOwner: null,
      dataLength: data.length,
      numChildren: 0,
    };
    step(broker, {
      type: 'zkAnswer',
      tag: requested.tag,
      results: requested.operations.map(() => ({ ok: true, op: 'getData', data, stat })),
    });
  }
  const body = responseTo(broker.effects, id, 'LeaderAndIsr');
  return body?.topics[0]?.partitionErrors[0]?.errorCode ?? body?.errorCode ?? -99;
}

/** Makes the broker the leader of partition 0. All replicas are in the ISR by default. */
export function makeLeader(
  broker: TestBroker,
  replicas: readonly number[],
  overrides: Partial<TestPartitionState> = {},
  topicConfigs: Readonly<Record<string, string>> = {},
): void {
  const brokerId = broker.state.identity.brokerId;
  sendUpdateMetadata(broker, replicas, {
    leader: brokerId,
    leaderEpoch: overrides.leaderEpoch ?? 0,
    isr: overrides.isr ?? replicas,
    replicas,
  });
  sendLeaderAndIsr(broker, { leader: brokerId, replicas, leaderEpoch: 0, ...overrides }, topicConfigs);
}

/** Makes the broker a follower of `leader` for partition 0. */
export function makeFollower(
  broker: TestBroker,
  leader: number,
  replicas: readonly number[],
  overrides: Partial<TestPartitionState> = {},
): void {
  sendUpdateMetadata(broker, replicas, {
    leader,
    leaderEpoch: overrides.leaderEpoch ?? 0,
    isr: overrides.isr ?? replicas,
    replicas,
  });
  sendLeaderAndIsr(broker, { leader, replicas, leaderEpoch: 0, ...overrides });
}

export function testPartition(broker: TestBroker): Partition {
  return requirePartition(broker.state, `${TOPIC}-0`);
}

export function leaderRole(broker: TestBroker): LeaderRole {
  const { role } = testPartition(broker);
  if (role.kind !== 'leader') throw new Error(`a leader expected, got ${role.kind}`);
  return role;
}

export function offsets(broker: TestBroker): { leo: number; hw: number } {
  const { log } = testPartition(broker);
  return { leo: log.logEndOffset, hw: log.highWatermark };
}

export function testBatch(
  values: readonly string[],
  fields: { baseOffset?: number; partitionLeaderEpoch?: number } = {},
): Uint8Array {
  const records = values.map((value) => ({ timestamp: EPOCH_MS, key: null, value: utf8Encode(value), headers: [] }));
  return buildBatch(records, fields, (sizeBytes) => new Uint8Array(sizeBytes));
}

/** Produces one batch to partition 0; returns the request id. */
export function produce(
  broker: TestBroker,
  acks: number,
  values: readonly string[] = ['m'],
  timeoutMs = 30_000,
): number {
  return request(
    broker,
    'Produce',
    {
      transactionalId: null,
      acks,
      timeoutMs,
      topicData: [{ name: TOPIC, topicId: ZERO_UUID, partitionData: [{ index: 0, records: [testBatch(values)] }] }],
    },
    'producer',
  );
}

/** Returns partition 0's error code from a produce response, or null if the request is still delayed. */
export function produceError(effects: readonly AdapterEffect[], requestId: number): number | null {
  return responseTo(effects, requestId, 'Produce')?.responses[0]?.partitionResponses[0]?.errorCode ?? null;
}

/** Produces a batch and returns the immediate error code, or null if the request is delayed. */
export function produceNow(broker: TestBroker, acks: number): number | null {
  const requestId = produce(broker, acks);
  return produceError(broker.effects, requestId);
}

/** Sends a follower fetch for partition 0 and returns the request id. */
export function followerFetch(
  broker: TestBroker,
  replicaId: number,
  fetchOffset: number,
  fields: Partial<FetchRequestFetchPartition> = {},
  maxWaitMs = 500,
): number {
  const partition = fetchRequestFetchPartition({
    partition: 0,
    currentLeaderEpoch: testPartition(broker).leaderEpoch,
    fetchOffset,
    logStartOffset: 0,
    partitionMaxBytes: 1_048_576,
    ...fields,
  });
  const body: FetchRequest = fetchRequest({
    replicaState: { replicaId, replicaEpoch: 100 + replicaId },
    maxWaitMs,
    minBytes: 1,
    maxBytes: 10_485_760,
    sessionEpoch: -1,
    topics: [{ topic: TOPIC, topicId: TOPIC_ID, partitions: [partition] }],
  });
  return request(broker, 'Fetch', body, `broker-${replicaId}-fetcher-0`);
}

export function consumerFetch(
  broker: TestBroker,
  fetchOffset: number,
  fields: Partial<FetchRequestFetchPartition> = {},
  maxWaitMs = 500,
  minBytes = 1,
): number {
  const partition = fetchRequestFetchPartition({ partition: 0, fetchOffset, partitionMaxBytes: 1_048_576, ...fields });
  return request(
    broker,
    'Fetch',
    fetchRequest({
      maxWaitMs,
      minBytes,
      maxBytes: 10_485_760,
      sessionEpoch: -1,
      topics: [{ topic: TOPIC, topicId: TOPIC_ID, partitions: [partition] }],
    }),
    'consumer',
  );
}

/** Summarizes the first partition of a fetch response, or returns null if the fetch is still delayed. */
export function fetched(
  effects: readonly AdapterEffect[],
  requestId: number,
): { error: number; records: number; hw: number; diverging: { epoch: number; endOffset: number } } | null {
  const data = responseTo(effects, requestId, 'Fetch')?.responses[0]?.partitions[0];
  if (data === undefined) return null;
  return {
    error: data.errorCode,
    records: data.records?.length ?? 0,
    hw: data.highWatermark,
    diverging: data.divergingEpoch,
  };
}

/** Returns the requests that the broker sent in these effects. */
export function sentRequests(
  effects: readonly AdapterEffect[],
): readonly { connection: number; frame: RequestFrame }[] {
  const sent: { connection: number; frame: RequestFrame }[] = [];
  for (const effect of effects)
    if (effect.type === 'send' && effect.message.kind === 'request')
      sent.push({ connection: effect.connection, frame: effect.message });
  return sent;
}

export interface OpenConnection {
  readonly owner: string;
  readonly connection: number;
}

export function connects(effects: readonly AdapterEffect[]): readonly (OpenConnection & { host: string })[] {
  const opened: (OpenConnection & { host: string })[] = [];
  for (const effect of effects as readonly SystemEffect<WireMessage, BrokerTrace>[])
    if (effect.type === 'connect')
      opened.push({ owner: effect.owner, connection: effect.connection, host: effect.host });
  return opened;
}

/** Completes an outgoing connection, so that the broker sends its queued requests. */
export function acceptConnection(broker: TestBroker, { owner, connection }: OpenConnection): readonly AdapterEffect[] {
  return step(broker, { type: 'connected', owner, connection });
}

/** Responds to a request that the broker sent. */
export function respondTo<Api extends ApiName>(
  broker: TestBroker,
  to: OpenConnection,
  sent: RequestFrame,
  api: Api,
  body: ResponseBodies[Api],
): readonly AdapterEffect[] {
  const message = makeResponse({ api, version: sent.version, correlationId: sent.correlationId }, body) as WireMessage;
  return step(broker, { type: 'received', owner: to.owner, connection: to.connection, message });
}
