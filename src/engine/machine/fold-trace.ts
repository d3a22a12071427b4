import { hashString } from '../kernel/hash.ts';
import type { SystemEffect, SystemInput } from '../kernel/system.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { MachineInput, Packet } from './contract.ts';
import { fold, type Draft } from './draft.ts';
import type { ProcessCommandInput, ProcessTrace } from './process-kinds.ts';

/** Memoizes the hashes of names. The values are pure, so the cache can live outside the state. */
const nameHashes = new Map<string, number>();
/** The cache is cleared at this size, which frees the names of deleted topics. */
const MAX_NAMES = 2000;
/** The size of a direct-mapped cache, indexed by a name's length and two letters, that serves most lookups. */
const SLOTS = 128;
const slotNames: string[] = Array.from({ length: SLOTS }, () => '');
const slotHashes: number[] = Array.from({ length: SLOTS }, () => hashString(''));

function nameHash(name: string): number {
  const slot = (name.length * 7 + name.charCodeAt(0) * 3 + name.charCodeAt(name.length - 1)) & (SLOTS - 1);
  if (slotNames[slot] === name) return slotHashes[slot] as number;
  let hash = nameHashes.get(name);
  if (hash === undefined) {
    hash = hashString(name);
    if (nameHashes.size >= MAX_NAMES) nameHashes.clear();
    nameHashes.set(name, hash);
  }
  slotNames[slot] = name;
  slotHashes[slot] = hash;
  return hash;
}

/** The precomputed hashes of the most frequent names. */
const PACKET = hashString('packet');
const DATA = hashString('data');
const PROCESS_TIMER = hashString('processTimer');
const SEND = hashString('send');
const APPEND = hashString('append');
const CANCEL_TIMER = hashString('cancelTimer');
const LEADER = hashString('leader');
const FOLLOWER = hashString('follower');
const APPENDED = hashString('RecordsAppended');
const WATERMARK = hashString('HighWatermarkAdvanced');
const ACKNOWLEDGED = hashString('RecordsAcknowledged');
const CONSUMED = hashString('RecordsConsumed');

/** Hashes an input's time, kind, peer and message identity. */
export function foldInput(draft: Draft, input: MachineInput): void {
  fold(draft, draft.nowUs | 0);
  if (input.type === 'packet') return foldPacket(draft, input.packet);
  fold(draft, input.type === 'processTimer' ? PROCESS_TIMER : nameHash(input.type));
  switch (input.type) {
    case 'processTimer':
      fold(draft, nameHash(input.owner) ^ nameHash(input.name));
      return;
    case 'command':
      fold(draft, nameHash(input.command.type));
      return;
    case 'flushDone':
      fold(draft, input.operation ^ hashString(input.path));
      return;
    case 'cardDue':
    case 'socketDue':
    case 'writeBack':
    case 'writtenBack':
    case 'processReady':
    case 'processRestart':
    case 'delayedPacket':
    case 'connectionDropped':
    case 'tcpTimeout':
      return;
  }
}

function foldPacket(draft: Draft, packet: Packet): void {
  fold(draft, PACKET);
  fold(draft, (packet.from << 16) ^ packet.toSocket ^ (packet.kind === 'data' ? DATA : nameHash(packet.kind)));
  foldMessage(draft, packet.message);
}

function foldMessage(draft: Draft, message: WireMessage | null): void {
  if (message === null) return;
  fold(draft, message.sizeBytes);
  if (message.kind === 'request' || message.kind === 'response')
    fold(draft, nameHash(message.api) ^ Math.imul(message.correlationId, 0x9e3779b1));
  else fold(draft, nameHash(message.kind));
}

/** Hashes an effect's kind, target and sizes. Trace events are hashed field by field. */
export function foldEffect(draft: Draft, effect: SystemEffect<WireMessage, ProcessTrace>): void {
  switch (effect.type) {
    case 'send':
      fold(draft, SEND ^ effect.connection);
      return foldMessage(draft, effect.message);
    case 'setTimer':
      fold(draft, nameHash(effect.owner) ^ nameHash(effect.name));
      return fold(draft, effect.atUs | 0);
    case 'append':
      return fold(draft, APPEND ^ effect.bytes.length);
    case 'cancelTimer':
      return fold(draft, CANCEL_TIMER);
    case 'write':
    case 'replace':
      return fold(draft, nameHash(effect.type) ^ effect.bytes.length);
    case 'resize':
    case 'read':
      return fold(draft, nameHash(effect.type) ^ effect.sizeBytes);
    case 'trace':
      return foldEvent(draft, effect.event);
    case 'connect':
    case 'output':
    case 'listen':
    case 'close':
    case 'rename':
    case 'delete':
    case 'utimes':
    case 'flush':
    case 'exit':
      return fold(draft, nameHash(effect.type));
  }
}

/**
 * Hashes an event's name and then all its fields in order, including the name. The four per-record events have fast
 * paths.
 */
function foldEvent(draft: Draft, event: ProcessTrace): void {
  switch (event.type) {
    case 'RecordsAppended':
      return foldAppended(draft, event);
    case 'HighWatermarkAdvanced':
      return foldHighWatermark(draft, event);
    case 'RecordsAcknowledged':
      return foldAcknowledged(draft, event);
    case 'RecordsConsumed':
      return foldConsumed(draft, event);
    case 'CoordinatorLost':
      // The lookup that follows is hashed. Hashing this event too would change the hashes in released links.
      return;
    default:
      fold(draft, nameHash(event.type));
      foldFields(draft, event);
  }
}

/**
 * The fast path of `foldFields`, in the field order of `traceAppend`. It omits `sentCrc`, from which `batchCrc`
 * derives.
 */
function foldAppended(draft: Draft, event: Extract<ProcessTrace, { type: 'RecordsAppended' }>): void {
  fold(draft, APPENDED);
  fold(draft, APPENDED);
  fold(draft, event.brokerId);
  fold(draft, nameHash(event.topic));
  fold(draft, event.partition);
  fold(draft, event.role === 'leader' ? LEADER : FOLLOWER);
  fold(draft, event.leaderEpoch);
  foldNumber(draft, event.baseOffset);
  foldNumber(draft, event.logEndOffset);
  fold(draft, event.sizeBytes);
  foldNumber(draft, event.batchCrc);
}

/** The fast path of `foldFields`, in the field order of `moveHighWatermark`. */
function foldHighWatermark(draft: Draft, event: Extract<ProcessTrace, { type: 'HighWatermarkAdvanced' }>): void {
  fold(draft, WATERMARK);
  fold(draft, WATERMARK);
  fold(draft, event.brokerId);
  fold(draft, nameHash(event.topic));
  fold(draft, event.partition);
  fold(draft, event.role === 'leader' ? LEADER : FOLLOWER);
  fold(draft, event.leaderEpoch);
  foldNumber(draft, event.highWatermark);
  foldNumber(draft, event.previous);
}

/**
 * The fast path of `foldFields`, in the field order of the producer's `complete`. It omits `nodeId` and `sentCrc`,
 * which the packet and the append already cover.
 */
function foldAcknowledged(draft: Draft, event: Extract<ProcessTrace, { type: 'RecordsAcknowledged' }>): void {
  fold(draft, ACKNOWLEDGED);
  fold(draft, ACKNOWLEDGED);
  fold(draft, nameHash(event.client));
  fold(draft, nameHash(event.topic));
  fold(draft, event.partition);
  fold(draft, event.acks);
  foldNumber(draft, event.baseOffset);
  fold(draft, event.recordCount);
  foldTexts(draft, event.values);
}

/** The fast path of `foldFields`, in the field order of the consumer's event. */
function foldConsumed(draft: Draft, event: Extract<ProcessTrace, { type: 'RecordsConsumed' }>): void {
  fold(draft, CONSUMED);
  fold(draft, CONSUMED);
  fold(draft, nameHash(event.client));
  fold(draft, nameHash(event.topic));
  fold(draft, event.partition);
  foldNumber(draft, event.baseOffset);
  foldNumber(draft, event.nextOffset);
  foldNumber(draft, event.highWatermark);
  foldTexts(draft, event.values);
  fold(draft, nameHash(event.isolation));
}

function foldFields(draft: Draft, event: object): void {
  // Key order is deterministic because each event is created in one place. Iterating over keys is much cheaper than
  // over values.
  const fields = event as Readonly<Record<string, unknown>>;
  for (const name of Object.keys(fields)) {
    if (name === 'values') foldTexts(draft, fields[name] as readonly string[]);
    else foldValue(draft, fields[name]);
  }
}

/**
 * Hashes only the lengths of record values. The batch CRC covers their bytes, and hashing them again would dominate the
 * cost.
 */
function foldTexts(draft: Draft, texts: readonly string[]): void {
  for (const text of texts) fold(draft, text.length);
}

function foldNumber(draft: Draft, value: number): void {
  fold(draft, value | 0);
  // Values beyond 32 bits, such as zxids and offsets, also contribute their high word.
  if (value > 2147483647 || value < -2147483648) fold(draft, Math.floor(value / 4294967296) | 0);
}

function foldValue(draft: Draft, value: unknown): void {
  if (typeof value === 'number') foldNumber(draft, value);
  else if (typeof value === 'string') fold(draft, value.length < 24 ? nameHash(value) : hashString(value));
  else if (typeof value === 'boolean') fold(draft, value ? 1 : 2);
  else if (Array.isArray(value)) for (const item of value) foldValue(draft, item);
}

/** Hashes an input from a resumed process's backlog. */
export function foldSystemInput(draft: Draft, input: SystemInput<WireMessage, ProcessCommandInput>): void {
  fold(draft, nameHash(input.type));
  if (input.type === 'received') foldMessage(draft, input.message);
}
