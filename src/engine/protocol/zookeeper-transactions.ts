import { assert, unreachable } from '../kernel/assert.ts';
import {
  DecodeError,
  decodeExact,
  encodeExact,
  readBool,
  readInt32,
  writeBool,
  writeInt32,
  type Reader,
  type Writer,
} from './codec.ts';
import { INT, LONG, record, SESSION, TEXT, ZNODE_DATA, vector, stringEnum, type Jute } from './jute.ts';
import { AT_VERSION, ERROR, OPEN_ACL, PATH, SET_DATA, TIMEOUT } from './zookeeper-operations.ts';
import type { TransactionBody, ZabTransaction } from './zookeeper-types.ts';

/** The transaction types in TxnHeader. A create uses the original op code, not create2. */
const TRANSACTION_TYPES = {
  error: -1,
  create: 1,
  delete: 2,
  setData: 5,
  createSession: -10,
  closeSession: -11,
  check: 13,
  multi: 14,
} as const;
const TRANSACTION_TYPE = stringEnum(TRANSACTION_TYPES);
type TransactionType = keyof typeof TRANSACTION_TYPES;

const HEADER = record<{
  readonly sessionId: string;
  readonly xid: number;
  readonly zxid: number;
  readonly timeMs: number;
  readonly type: TransactionType;
}>({
  sessionId: SESSION,
  xid: INT,
  zxid: LONG,
  timeMs: LONG,
  type: TRANSACTION_TYPE,
});
const HEADER_BYTES = 32;
/** A TxnDigest holds the algorithm version and the digest. */
const DIGEST_BYTES = 12;
const DIGEST_VERSION = 2;
const CLOSE_SESSION = record<{ readonly paths: readonly string[] }>({ paths: vector(TEXT) });
/** Each part of a multi is preceded by its type and length. */
const PART_HEADER_BYTES = 8;

/** A transaction as encoded in the log and in a PROPOSAL. */
export const TRANSACTION: Jute<ZabTransaction> = {
  size: (transaction) => HEADER_BYTES + bodyBytes(transaction.body) + (transaction.digest === null ? 0 : DIGEST_BYTES),
  write(writer, transaction) {
    HEADER.write(writer, { ...transaction, type: typeOf(transaction.body) });
    writeBody(writer, transaction.body);
    if (transaction.digest === null) return;
    writeInt32(writer, DIGEST_VERSION);
    LONG.write(writer, transaction.digest);
  },
  read(reader) {
    const { type, sessionId, xid, zxid, timeMs } = HEADER.read(reader);
    const body = readBody(reader, type);
    if (body.type === 'error') return { zxid, timeMs, sessionId, xid, body, digest: null };
    const version = readInt32(reader);
    if (version !== DIGEST_VERSION)
      throw new DecodeError(`a digest of version ${DIGEST_VERSION} before byte ${reader.at}, got ${version}`);
    return { zxid, timeMs, sessionId, xid, body, digest: LONG.read(reader) };
  },
};

export function encodeTransaction(transaction: ZabTransaction): Uint8Array {
  return encodeExact(TRANSACTION.size(transaction), (writer) => TRANSACTION.write(writer, transaction));
}

export function decodeTransaction(bytes: Uint8Array): ZabTransaction {
  return decodeExact(bytes, (reader) => TRANSACTION.read(reader));
}

function typeOf(body: TransactionBody): TransactionType {
  return body.type === 'failedMulti' ? 'multi' : body.type;
}

function bodyBytes(body: TransactionBody): number {
  switch (body.type) {
    case 'create':
      return TEXT.size(body.path) + ZNODE_DATA.size(body.data) + OPEN_ACL.size(undefined) + 1 + 4;
    case 'delete':
      return PATH.size(body);
    case 'setData':
      return SET_DATA.size(body);
    case 'check':
      return AT_VERSION.size(body);
    case 'createSession':
      return TIMEOUT.size(body);
    case 'closeSession':
      return CLOSE_SESSION.size(body);
    case 'error':
      return 4;
    case 'multi':
      return body.bodies.reduce((sum, inner) => sum + PART_HEADER_BYTES + bodyBytes(inner), 4);
    case 'failedMulti':
      return failedParts(body).reduce((sum, inner) => sum + PART_HEADER_BYTES + bodyBytes(inner), 4);
    default:
      return unreachable(body);
  }
}

function writeBody(writer: Writer, body: TransactionBody): void {
  switch (body.type) {
    case 'create':
      TEXT.write(writer, body.path);
      ZNODE_DATA.write(writer, body.data);
      OPEN_ACL.write(writer, undefined);
      writeBool(writer, body.ephemeral);
      return writeInt32(writer, body.parentCVersion);
    case 'delete':
      return PATH.write(writer, body);
    case 'setData':
      return SET_DATA.write(writer, body);
    case 'check':
      return AT_VERSION.write(writer, body);
    case 'createSession':
      return TIMEOUT.write(writer, body);
    case 'closeSession':
      return CLOSE_SESSION.write(writer, body);
    case 'error':
      return ERROR.write(writer, body.error);
    case 'multi':
      return writeParts(writer, body.bodies);
    case 'failedMulti':
      return writeParts(writer, failedParts(body));
    default:
      return unreachable(body);
  }
}

function writeParts(writer: Writer, parts: readonly TransactionBody[]): void {
  writeInt32(writer, parts.length);
  for (const part of parts) {
    TRANSACTION_TYPE.write(writer, typeOf(part));
    writeInt32(writer, bodyBytes(part));
    writeBody(writer, part);
  }
}

/**
 * Returns the parts of a failed multi: the prepared operations, the error, and RUNTIMEINCONSISTENCY for each one not
 * attempted.
 */
function failedParts({
  error,
  prepared,
  operationCount,
}: Extract<TransactionBody, { type: 'failedMulti' }>): readonly TransactionBody[] {
  const left = operationCount - prepared.length - 1;
  assert(left >= 0, `an operation that was refused among ${operationCount}, after ${prepared.length}`);
  return [...prepared, { type: 'error', error }, ...Array.from({ length: left }, () => NOT_TRIED)];
}

const NOT_TRIED: TransactionBody = { type: 'error', error: 'RUNTIMEINCONSISTENCY' };

function readBody(reader: Reader, type: TransactionType): TransactionBody {
  switch (type) {
    case 'create': {
      const [path, data] = [TEXT.read(reader), ZNODE_DATA.read(reader)];
      OPEN_ACL.read(reader);
      return { type, path, data, ephemeral: readBool(reader), parentCVersion: readInt32(reader) };
    }
    case 'delete':
      return { type, ...PATH.read(reader) };
    case 'setData':
      return { type, ...SET_DATA.read(reader) };
    case 'check':
      return { type, ...AT_VERSION.read(reader) };
    case 'createSession':
      return { type, ...TIMEOUT.read(reader) };
    case 'closeSession':
      return { type, ...CLOSE_SESSION.read(reader) };
    case 'error':
      return { type, error: ERROR.read(reader) };
    case 'multi':
      return readMultiBody(reader);
    default:
      return unreachable(type);
  }
}

function readMultiBody(reader: Reader): TransactionBody {
  const bodies: TransactionBody[] = [];
  const count = readInt32(reader);
  for (let i = 0; i < count; i++) {
    const type = TRANSACTION_TYPE.read(reader);
    readInt32(reader);
    bodies.push(readBody(reader, type));
  }
  const failedIndex = bodies.findIndex((one) => one.type === 'error');
  const failure = bodies[failedIndex];
  if (failure?.type !== 'error') return { type: 'multi', bodies };
  return { type: 'failedMulti', error: failure.error, prepared: bodies.slice(0, failedIndex), operationCount: count };
}
