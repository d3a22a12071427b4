import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { uiStateParser } from './ui-state-parser.ts';
import { quoted, unescapeText } from './readable-command.ts';
import { escapeText } from './write-command.ts';
import { LinkParseError, type SharedUiState } from './shared-run.ts';
import { parseWith } from '../format/schema.ts';
import type { Selected } from './view-state.ts';

/** A `name=value` field of a readable link. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** The position of the value in the link. */
  readonly position: number;
}

/**
 * The link syntax of one UI state field, such as `select=b1` or `znode=zk1:/brokers/ids`. `write` returns null for
 * invalid Unicode.
 */
interface FieldCodec<Name extends keyof SharedUiState> {
  readonly field: string;
  write(value: NonNullable<SharedUiState[Name]>): string | null;
  read(value: string, position: number): unknown;
}

/** The other parts of the UI state need a compressed link. */
type ReadableName = Exclude<keyof SharedUiState, 'quorum' | 'flow'>;

const FLAGS: ReadonlyMap<string, boolean> = new Map([
  ['true', true],
  ['false', false],
]);

const FIELD_CODECS: { readonly [Name in ReadableName]: FieldCodec<Name> } = {
  partition: { field: 'focus', write: escapeText, read: unescapeText },
  selected: { field: 'select', write: writeSelected, read: readSelected },
  inspector: { field: 'inspector', write: escapeText, read: unescapeText },
  panel: { field: 'panel', write: escapeText, read: unescapeText },
  view: { field: 'view', write: escapeText, read: unescapeText },
  flowOf: { field: 'flowof', write: writeSelected, read: readSelected },
  stage: { field: 'stage', write: escapeText, read: unescapeText },
  details: { field: 'details', write: String, read: (value) => FLAGS.get(value) ?? value },
  broker: { field: 'broker', write: String, read: readInteger },
  batch: { field: 'batch', write: String, read: readInteger },
  producer: { field: 'producer', write: escapeText, read: unescapeText },
  codecs: { field: 'codecs', write: escapeText, read: unescapeText },
  failovers: { field: 'failovers', write: String, read: (value) => FLAGS.get(value) ?? value },
  topics: { field: 'topics', write: escapeText, read: unescapeText },
  group: { field: 'group', write: escapeText, read: unescapeText },
  client: {
    field: 'client',
    write: (one) => joined(':', one.kind, one.kind === 'group' ? one.group : one.host),
    read: readClient,
  },
  znode: {
    field: 'znode',
    write: ({ host, path }) => withPath(host, path),
    read: (value, position) => {
      const { host, path } = readPath(value, position);
      return { host: host === '' ? null : host, path };
    },
  },
  why: { field: 'why', write: writeWhy, read: readWhy },
  file: {
    field: 'file',
    write: ({ host, path, from }) => {
      const written = withPath(host, path);
      return written === null || from === 0 ? written : `${written}@${from}`;
    },
    read: (value, position) => {
      const at = value.indexOf('@');
      const from = at < 0 ? 0 : readInteger(value.slice(at + 1), position + at + 1);
      return { ...readPath(at < 0 ? value : value.slice(0, at), position), from };
    },
  },
  language: { field: 'lang', write: escapeText, read: unescapeText },
};

const NAMES = Object.keys(FIELD_CODECS) as readonly ReadableName[];
export const UI_STATE_FIELDS: readonly string[] = NAMES.map((name) => FIELD_CODECS[name].field);

/** Returns the UI state as readable link fields, or null if it has no readable form. */
export function writeUiState(look: SharedUiState): readonly string[] | null {
  if (look.quorum !== undefined || look.flow !== undefined) return null;
  const fields: string[] = [];
  for (const name of NAMES) {
    const value = look[name];
    if (value === undefined) continue;
    const written = (FIELD_CODECS[name] as FieldCodec<typeof name>).write(value);
    if (written === null) return null;
    fields.push(`${FIELD_CODECS[name].field}=${written}`);
  }
  return fields;
}

/** Parses the UI state fields of a readable link. Throws if they are invalid. */
export function readUiState(fields: ReadonlyMap<string, Field>): SharedUiState {
  const look: SharedUiState = {};
  for (const name of NAMES) {
    const field = fields.get(FIELD_CODECS[name].field);
    if (field === undefined) continue;
    const parsed = parseWith(uiStateParser, { [name]: FIELD_CODECS[name].read(field.value, field.position) });
    if (!parsed.ok) throw new LinkParseError(field.position, `${field.name} ${parsed.reason}`);
    Object.assign(look, parsed.value);
  }
  return look;
}

/** Formats a selection, such as `b1`, `b1,b2` or `topic:orders`. A colon in a name is escaped, so no host looks like a prefix. */
function writeSelected(selected: Selected): string | null {
  switch (selected.kind) {
    case 'machine':
      return escapeText(selected.host);
    case 'link':
      return joined(',', selected.a, selected.b);
    case 'message':
      return `message:${selected.id}`;
    case 'partition':
      return joined(':', selected.kind, selected.key);
    case 'topic':
      return joined(':', selected.kind, selected.topic);
    case 'group':
      return joined(':', selected.kind, selected.group);
    case 'quorum':
      return WHOLE_QUORUM;
  }
}

const WHOLE_QUORUM = 'quorum:all';
const NAME_FIELDS = { partition: 'key', topic: 'topic', group: 'group' } as const;

function readSelected(value: string, position: number): unknown {
  if (value === WHOLE_QUORUM) return { kind: 'quorum' };
  for (const [kind, field] of Object.entries(NAME_FIELDS))
    if (value.startsWith(`${kind}:`))
      return { kind, [field]: unescapeText(value.slice(kind.length + 1), position + kind.length + 1) };
  if (value.startsWith('message:'))
    return { kind: 'message', id: readInteger(value.slice('message:'.length), position + 'message:'.length) };
  const comma = value.indexOf(',');
  if (comma < 0) return { kind: 'machine', host: unescapeText(value, position) };
  return {
    kind: 'link',
    a: unescapeText(value.slice(0, comma), position),
    b: unescapeText(value.slice(comma + 1), position + comma + 1),
  };
}

/**
 * Formats a question, such as `highWatermark:orders-0`, `replica:orders-0:3`, `lost:orders-0:2`, `event:12` or
 * `controller`.
 */
function writeWhy(question: WhyQuestion): string | null {
  switch (question.kind) {
    case 'bottleneck':
    case 'controller':
    case 'quorum':
      return question.kind;
    case 'event':
    case 'logLine':
    case 'message':
      return `${question.kind}:${question.id}`;
    case 'machine':
      return joined(':', question.kind, question.host);
    case 'processing': {
      const names = joined(':', question.groupId, question.key);
      return names === null ? null : `processing:${names}:${question.offset}`;
    }
    case 'replica':
    case 'lost': {
      const partition = joined(':', question.kind, question.key);
      const which = question.kind === 'lost' ? question.nth : question.brokerId;
      return partition === null || which === undefined ? partition : `${partition}:${which}`;
    }
    default:
      return joined(':', question.kind, question.key);
  }
}

function readWhy(value: string, position: number): unknown {
  const [kind = '', about = '', which] = value.split(':');
  const at = position + kind.length + 1;
  if (kind === 'bottleneck' || kind === 'controller' || kind === 'quorum')
    return value === kind ? { kind } : throwInvalidQuestion(value, position + kind.length);
  if (kind === 'event' || kind === 'logLine' || kind === 'message')
    return { kind, id: readInteger(value.slice(kind.length + 1), at) };
  const name = unescapeText(about, at);
  if (kind === 'processing' && which !== undefined) {
    const offsetAt = kind.length + about.length + which.length + 3;
    return {
      kind,
      groupId: name,
      key: unescapeText(which, at + about.length + 1),
      offset: readInteger(value.slice(offsetAt), position + offsetAt),
    };
  }
  if (kind === 'replica' && which === undefined) return throwInvalidQuestion(value, position + value.length);
  if ((kind === 'replica' || kind === 'lost') && which !== undefined)
    return {
      kind,
      key: name,
      [kind === 'lost' ? 'nth' : 'brokerId']: readInteger(
        value.slice(kind.length + about.length + 2),
        at + about.length + 1,
      ),
    };
  if (which !== undefined) return throwInvalidQuestion(value, at + about.length);
  return kind === 'machine' ? { kind, host: name } : { kind, key: name };
}

function throwInvalidQuestion(value: string, position: number): never {
  throw new LinkParseError(
    position,
    `expected a question such as controller, leader:orders-0 or replica:orders-0:3, got ${quoted(value)}`,
  );
}

function readClient(value: string, position: number): unknown {
  const colon = value.indexOf(':');
  if (colon < 0)
    throw new LinkParseError(
      position,
      `expected a client such as producer:producer-1 or group:billing, got ${quoted(value)}`,
    );
  const kind = value.slice(0, colon);
  const name = unescapeText(value.slice(colon + 1), position + colon + 1);
  return kind === 'group' ? { kind, group: name } : { kind, host: name };
}

/** Formats a host and path, such as `b1:orders-0/00000000000000000000.log`. A null path is written as empty. */
function withPath(host: string | null, path: string | null): string | null {
  const written = joined(':', host ?? '', path ?? '');
  return written === null ? null : written.replaceAll('%2F', '/');
}

function readPath(value: string, position: number): { readonly host: string; readonly path: string | null } {
  const colon = value.indexOf(':');
  if (colon < 0)
    throw new LinkParseError(position, `expected a machine and a path such as b1:orders-0, got ${quoted(value)}`);
  const path = unescapeText(value.slice(colon + 1), position + colon + 1);
  return { host: unescapeText(value.slice(0, colon), position), path: path === '' ? null : path };
}

function joined(by: string, first: string, second: string): string | null {
  const parts = [escapeText(first), escapeText(second)];
  return parts.includes(null) ? null : parts.join(by);
}

function readInteger(value: string, position: number): number {
  if (!/^(0|[1-9]\d{0,15})$/.test(value))
    throw new LinkParseError(position, `expected an integer, got ${quoted(value)}`);
  return Number(value);
}
