import { type Command, COMMANDS, type CommandSpec } from '../../engine/world/command.ts';
import type { FieldSpec } from '../../engine/world/fields.ts';

/** How the value of a field is written in a readable link. */
export type Syntax = 'text' | 'number' | 'boolean' | 'numberOrWord' | 'names' | 'table' | 'offsets';

/** The fields of a command that a readable link can contain. A nullable field that is left out is null. */
export type Fields = Readonly<Record<string, { readonly syntax: Syntax; readonly isNullable: boolean }>>;

/** Returns a command's link fields, or undefined if it is unknown or has a required field with no readable syntax. */
export function fieldsOf(type: string): Fields | undefined {
  if (!Object.hasOwn(COMMANDS, type)) return undefined;
  const { fields }: CommandSpec = COMMANDS[type as Command['type']];
  const readable: Record<string, Fields[string]> = {};
  for (const [name, spec] of Object.entries(fields)) {
    const syntax = syntaxOf(spec);
    if (syntax !== null) readable[name] = { syntax, isNullable: spec.kind === 'nullable' };
    else if (spec.kind !== 'optional') return undefined;
  }
  return readable;
}

function syntaxOf(spec: FieldSpec): Syntax | null {
  switch (spec.kind) {
    case 'optional':
    case 'nullable':
      return syntaxOf(spec.inner);
    case 'integer':
      return 'number';
    case 'choice':
      return spec.orNumber === null ? 'text' : 'numberOrWord';
    case 'table':
      return spec.item.kind === 'text' ? 'table' : null;
    case 'list':
      if (spec.item.kind === 'object') return 'offset' in spec.item.fields ? 'offsets' : null;
      return spec.item.kind === 'text' ? 'names' : null;
    case 'bytes':
    case 'object':
    case 'variant':
      return null;
    default:
      return spec.kind;
  }
}

/** Returns whether the command's only field is a machine, which is then written without its name: `killProcess(b1)`. */
export function takesOnlyMachine(fields: Fields): boolean {
  return Object.keys(fields).join() === 'machine';
}

/** Formats a command as `killProcess(b1)` or `cutLink(from=b1;to=b2)`. Returns null if it has no readable form. */
export function writeCommand(command: Command): string | null {
  const fields = fieldsOf(command.type);
  if (fields === undefined) return null;
  const { type: _, ...values } = command as unknown as Readonly<Record<string, unknown>>;
  const args: string[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (!Object.hasOwn(fields, name)) return null;
    if (value === null) continue;
    const written = writeValue(fields[name]?.syntax, value);
    if (written === null) return null;
    args.push(takesOnlyMachine(fields) ? written : `${name}=${written}`);
  }
  return `${command.type}(${args.join(';')})`;
}

/** Returns a command's readable form, or only its type if it has none. */
export function commandText(command: Command): string {
  return plainCommand(command) ?? command.type;
}

/** Like `writeCommand`, but for people: values are neither percent-encoded nor padded. */
export function plainCommand(command: Command): string | null {
  const written = writeCommand(command);
  return written === null
    ? null
    : decodeURIComponent(written.replaceAll(/(?:%20)+([;)])?/g, (_, end: string = ' ') => end));
}

/**
 * Formats maps as `name:value,name:value`, lists as `name,name` and offsets as `orders-0:12`. Returns null for a value
 * without a readable form.
 */
function writeValue(syntax: Syntax | undefined, value: unknown): string | null {
  if (syntax === 'offsets') return writeOffsets(value as readonly OffsetAt[]);
  if (syntax === 'table' || syntax === 'names') {
    const parts = Array.isArray(value)
      ? value.map((name: unknown) => [name])
      : Object.entries(value as Readonly<Record<string, unknown>>);
    const written = parts.map((part) => part.map((one) => escapeText(String(one))));
    return parts.length === 0 || written.flat().includes(null) ? null : written.map((part) => part.join(':')).join(',');
  }
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? escapeText(String(value))
    : null;
}

export interface OffsetAt {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

function writeOffsets(offsets: readonly OffsetAt[]): string | null {
  const written = offsets.map(({ topic, partition, offset }) => [escapeText(topic), `${partition}:${offset}`]);
  const isNamedTwice = new Set(offsets.map(({ topic, partition }) => `${topic}-${partition}`)).size < offsets.length;
  return offsets.length === 0 || isNamedTwice || written.flat().includes(null)
    ? null
    : written.map((part) => part.join('-')).join(',');
}

/** Percent-encodes a string, including parentheses and quotes. Returns null if it contains a lone surrogate. */
export function escapeText(value: string): string | null {
  try {
    return encodeURIComponent(value).replace(
      /[!'()*]/g,
      (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
    );
  } catch {
    return null;
  }
}
