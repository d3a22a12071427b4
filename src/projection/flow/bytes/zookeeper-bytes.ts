import { concatBytes } from '../../../engine/kernel/bytes.ts';
import { encodeExact } from '../../../engine/protocol/codec.ts';
import { BOOLEAN, INT, LONG, SESSION, TEXT, ZNODE_DATA, type Jute } from '../../../engine/protocol/jute.ts';
import type { ZooKeeperMessage } from '../../../engine/protocol/zookeeper-messages.ts';
import { OP_CODES, OPEN_ACL, OWNER } from '../../../engine/protocol/zookeeper-operations.ts';
import { TRANSACTION } from '../../../engine/protocol/zookeeper-transactions.ts';
import {
  ZK_ERROR_CODES,
  type ForwardedOperation,
  type WatchEventType,
  type WireResult,
  type WireStat,
  type ZabState,
} from '../../../engine/protocol/zookeeper-types.ts';
import type { FileSpan } from '../../files/span.ts';
import { group, leaf } from './message-span.ts';

export interface AnnotatedBytes {
  readonly bytes: Uint8Array;
  readonly spans: readonly FileSpan[];
}

const WATCH_EVENTS: { readonly [Type in WatchEventType]: number } = {
  created: 1,
  deleted: 2,
  dataChanged: 3,
  childrenChanged: 4,
};
const STATES: { readonly [State in ZabState]: number } = { looking: 0, following: 1, leading: 2 };
/** QuorumPacket types, as defined in ZooKeeper's Leader class. */
const PACKET_TYPES: Readonly<Record<string, number>> = {
  zabRequest: 1,
  zabProposal: 2,
  zabAck: 3,
  zabAckNewLeader: 3,
  zabCommit: 4,
  zabPing: 5,
  zabPong: 5,
  zabRevalidate: 6,
  zabRevalidated: 6,
  zabSynced: 7,
  zabNewLeader: 10,
  zabFollowerInfo: 11,
  zabUpToDate: 12,
  zabDiff: 13,
  zabTrunc: 14,
  zabSnap: 15,
  zabLeaderInfo: 17,
  zabAckEpoch: 18,
};
const PASSWORD = new Uint8Array(16);
const PING_XID = -2;
const EVENT_XID = -1;
const CONNECTED_STATE = 3;
const PROTOCOL_VERSION = 0x10000;
const EPOCH_SPAN = 4294967296;

/** Encodes a ZooKeeper message field by field. Client messages and election notifications have a length prefix. */
export function zooKeeperBytes(message: ZooKeeperMessage): AnnotatedBytes {
  const isFramed = message.kind.startsWith('zk') || message.kind === 'zabNotification';
  const speller = new SpanWriter(isFramed ? 4 : 0);
  writeMessage(speller, message);
  return isFramed ? speller.framed() : speller.written();
}

class SpanWriter {
  private readonly parts: Uint8Array[] = [];
  private spans: FileSpan[] = [];
  private at: number;

  constructor(at: number) {
    this.at = at;
  }

  get end(): number {
    return this.at;
  }

  put<T>(name: string, jute: Jute<T>, value: T, text = textOf(value)): void {
    const bytes = encodeExact(jute.size(value), (writer) => jute.write(writer, value));
    this.bytes(name, bytes, text);
  }

  bytes(name: string, bytes: Uint8Array, text: string): void {
    this.parts.push(bytes);
    this.spans.push(leaf({ from: this.at, to: this.at + bytes.length }, name, text));
    this.at += bytes.length;
  }

  /** Groups the fields written by `write` under one parent span. */
  group(name: string, write: () => void, count: number | null = null): void {
    const [outer, from] = [this.spans, this.at];
    this.spans = [];
    write();
    const children = this.spans;
    this.spans = outer;
    this.spans.push(group({ from, to: this.at }, name, children, count));
  }

  /** Appends the output of another writer as one field, unless it is empty. */
  take(name: string, other: SpanWriter): void {
    if (other.at === this.at) return;
    this.parts.push(...other.parts);
    this.spans.push(group({ from: this.at, to: other.at }, name, other.spans));
    this.at = other.at;
  }

  written(): AnnotatedBytes {
    return { bytes: concatBytes(this.parts), spans: this.spans };
  }

  framed(): AnnotatedBytes {
    const length = encodeExact(4, (writer) => INT.write(writer, this.at - 4));
    return {
      bytes: concatBytes([length, ...this.parts]),
      spans: [leaf({ from: 0, to: 4 }, 'len', String(this.at - 4)), ...this.spans],
    };
  }
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

function writeMessage(to: SpanWriter, message: ZooKeeperMessage): void {
  switch (message.kind) {
    case 'zkConnect':
      to.put('protocolVersion', INT, 0);
      to.put('lastZxidSeen', LONG, message.lastZxidSeen, zxidText(message.lastZxidSeen));
      return writeSession(to, message);
    case 'zkConnected':
      to.put('protocolVersion', INT, 0);
      return writeSession(to, message);
    case 'zkRequest':
      to.put('xid', INT, message.xid);
      to.put('type', INT, OP_CODES[message.operation.op], `${OP_CODES[message.operation.op]}, ${message.operation.op}`);
      return writeOperation(to, message.operation);
    case 'zkPing':
      to.put('xid', INT, PING_XID, `${PING_XID}, ping`);
      return to.put('type', INT, 11, '11, ping');
    case 'zkPong':
      return writeReplyHeader(to, PING_XID, message.zxid, null);
    case 'zkReply':
      writeReplyHeader(to, message.xid, message.zxid, message.result);
      return writeResponse(to, message.result);
    case 'zkWatchEvent':
      writeReplyHeader(to, EVENT_XID, -1, null);
      to.put('type', INT, WATCH_EVENTS[message.event], `${WATCH_EVENTS[message.event]}, ${message.event}`);
      to.put('state', INT, CONNECTED_STATE, `${CONNECTED_STATE}, SyncConnected`);
      return to.put('path', TEXT, message.path);
    case 'zabNotification':
      to.put('state', INT, STATES[message.state], `${STATES[message.state]}, ${message.state}`);
      to.put('leader', LONG, message.vote.leader);
      to.put('zxid', LONG, message.vote.zxid, zxidText(message.vote.zxid));
      to.put('electionEpoch', LONG, message.round);
      to.put('peerEpoch', LONG, message.vote.peerEpoch);
      to.put('version', INT, 2);
      return to.put('configLength', INT, 0);
    default:
      return writePacket(to, message);
  }
}

function writeSession(
  to: SpanWriter,
  { timeoutMs, sessionId }: { readonly timeoutMs: number; readonly sessionId: string },
): void {
  to.put('timeOut', INT, timeoutMs);
  to.put('sessionId', SESSION, sessionId, `0x${sessionId}`);
  to.put('passwd length', INT, PASSWORD.length);
  to.bytes('passwd', PASSWORD, `${PASSWORD.length} B`);
  to.put('readOnly', BOOLEAN, false);
}

function writeReplyHeader(to: SpanWriter, xid: number, zxid: number, result: WireResult | null): void {
  const code = result === null || result.error === null ? 0 : ZK_ERROR_CODES[result.error];
  to.put('xid', INT, xid);
  to.put('zxid', LONG, zxid, zxidText(zxid));
  to.put('err', INT, code, `${code}, ${result?.error ?? 'OK'}`);
}

function writeOperation(to: SpanWriter, requested: ForwardedOperation): void {
  switch (requested.op) {
    case 'create':
      to.put('path', TEXT, requested.path);
      to.put('data', TEXT, requested.data);
      to.put('acl', OPEN_ACL, undefined, 'world:anyone, all');
      return to.put('flags', INT, Number(requested.ephemeral) + 2 * Number(requested.sequential), flagsText(requested));
    case 'setData':
      to.put('path', TEXT, requested.path);
      to.put('data', TEXT, requested.data);
      return to.put('version', INT, requested.version);
    case 'delete':
    case 'check':
      to.put('path', TEXT, requested.path);
      return to.put('version', INT, requested.version);
    case 'getData':
    case 'exists':
    case 'getChildren':
      to.put('path', TEXT, requested.path);
      return to.put('watch', BOOLEAN, requested.watch);
    case 'sync':
      return to.put('path', TEXT, requested.path);
    case 'multi':
      requested.operations.forEach((inner) =>
        to.group(inner.op, () => {
          writeMultiHeader(to, OP_CODES[inner.op], false);
          writeOperation(to, inner);
        }),
      );
      return writeMultiHeader(to, -1, true);
    case 'setWatches':
      to.put('relativeZxid', LONG, requested.relativeZxid, zxidText(requested.relativeZxid));
      writeStrings(to, 'dataWatches', requested.data);
      writeStrings(to, 'existWatches', requested.exists);
      return writeStrings(to, 'childWatches', requested.children);
    case 'createSession':
      return to.put('timeOut', INT, requested.timeoutMs);
    case 'closeSession':
  }
}

function flagsText({ ephemeral, sequential }: { readonly ephemeral: boolean; readonly sequential: boolean }): string {
  const names = [...(ephemeral ? ['ephemeral'] : []), ...(sequential ? ['sequential'] : [])];
  return names.length === 0 ? '0, persistent' : `${Number(ephemeral) + 2 * Number(sequential)}, ${names.join(' ')}`;
}

function writeMultiHeader(to: SpanWriter, type: number, done: boolean, err = -1): void {
  to.put('type', INT, type);
  to.put('done', BOOLEAN, done);
  to.put('err', INT, err);
}

function writeStrings(to: SpanWriter, name: string, items: readonly string[]): void {
  to.group(
    name,
    () => {
      to.put('count', INT, items.length);
      items.forEach((item, i) => to.put(`[${i}]`, TEXT, item));
    },
    items.length,
  );
}

function writeResponse(to: SpanWriter, result: WireResult): void {
  if (result.results !== undefined) {
    for (const [i, inner] of result.results.entries()) {
      to.group(`[${i}]`, () => {
        // A failed multi has an error code for each operation.
        const code = inner.error === null ? 0 : ZK_ERROR_CODES[inner.error];
        writeMultiHeader(to, result.error === null ? 0 : -1, false, code);
        if (result.error === null) writeResponse(to, inner);
        else to.put('err', INT, code, `${code}, ${inner.error ?? 'OK'}`);
      });
    }
    return writeMultiHeader(to, -1, true);
  }
  if (result.error !== null) return;
  if (result.path !== undefined) to.put('path', TEXT, result.path);
  if (result.data !== undefined) to.put('data', ZNODE_DATA, result.data);
  if (result.children !== undefined) writeStrings(to, 'children', result.children);
  const { stat } = result;
  if (stat !== undefined) to.group('stat', () => writeStat(to, stat));
}

function writeStat(to: SpanWriter, stat: WireStat): void {
  to.put('czxid', LONG, stat.czxid, zxidText(stat.czxid));
  to.put('mzxid', LONG, stat.mzxid, zxidText(stat.mzxid));
  to.put('ctime', LONG, stat.ctimeMs);
  to.put('mtime', LONG, stat.mtimeMs);
  to.put('version', INT, stat.version);
  to.put('cversion', INT, stat.cversion);
  to.put('aversion', INT, 0);
  to.put('ephemeralOwner', OWNER, stat.ephemeralOwner, stat.ephemeralOwner === null ? '0' : `0x${stat.ephemeralOwner}`);
  to.put('dataLength', INT, stat.dataLength);
  to.put('numChildren', INT, stat.numChildren);
  to.put('pzxid', LONG, stat.pzxid, zxidText(stat.pzxid));
}

type ServerMessage = Exclude<ZooKeeperMessage, { kind: `zk${string}` | 'zabNotification' }>;

/**
 * Writes a server-to-server message as a QuorumPacket: type, zxid, data and auth info. A snapshot follows its packet.
 */
function writePacket(to: SpanWriter, message: ServerMessage): void {
  const type = PACKET_TYPES[message.kind] ?? 0;
  const zxid = zxidOf(message);
  to.put('type', INT, type, `${type}, ${message.kind.replace('zab', '').toUpperCase()}`);
  to.put('zxid', LONG, zxid, zxidText(zxid));
  const data = new SpanWriter(to.end + 4);
  writePacketData(data, message);
  to.put('data length', INT, data.end - to.end - 4);
  to.take('data', data);
  to.put('authinfo', INT, -1, 'null');
  if (message.kind !== 'zabSnap') return;
  to.bytes('snapshot', message.snapshot, `${message.snapshot.length} B`);
  to.put('signature', TEXT, 'BenWasHere');
}

function writePacketData(to: SpanWriter, message: ServerMessage): void {
  switch (message.kind) {
    case 'zabFollowerInfo':
      to.put('serverid', LONG, message.from);
      to.put('protocolVersion', INT, PROTOCOL_VERSION);
      return to.put('configVersion', LONG, 0);
    case 'zabLeaderInfo':
      return to.put('protocolVersion', INT, PROTOCOL_VERSION);
    case 'zabAckEpoch':
      return to.put('currentEpoch', INT, message.currentEpoch);
    case 'zabProposal':
      return to.put('txn', TRANSACTION, message.transaction, message.transaction.body.type);
    case 'zabRequest':
      to.put('sessionId', SESSION, message.sessionId, `0x${message.sessionId}`);
      to.put('xid', INT, message.xid);
      to.put('type', INT, OP_CODES[message.operation.op], `${OP_CODES[message.operation.op]}, ${message.operation.op}`);
      return writeOperation(to, message.operation);
    case 'zabPong':
      return message.touched.forEach((sessionId) => {
        to.put('sessionId', SESSION, sessionId, `0x${sessionId}`);
        to.put('timeOut', INT, 0);
      });
    case 'zabRevalidate':
    case 'zabRevalidated':
      to.put('sessionId', SESSION, message.sessionId, `0x${message.sessionId}`);
      if (message.kind === 'zabRevalidate') to.put('timeOut', INT, message.timeoutMs);
      else to.put('valid', BOOLEAN, message.valid);
      return;
    default:
  }
}

function zxidOf(message: ServerMessage): number {
  if ('zxid' in message) return message.zxid;
  if (message.kind === 'zabProposal') return message.transaction.zxid;
  if (message.kind === 'zabAckEpoch') return message.lastZxid;
  return 'epoch' in message ? message.epoch * EPOCH_SPAN : 0;
}

function zxidText(zxid: number): string {
  return zxid < 0 ? String(zxid) : `0x${zxid.toString(16)}`;
}
