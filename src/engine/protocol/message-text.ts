import { MAX_LONG } from '../kernel/units.ts';
import type { ApiName, RequestBodies, ResponseBodies } from './generated/apis.ts';

/** Longer byte arrays are shown only by their size. */
const BYTES_SHOWN = 16;

interface Bodies {
  readonly request: RequestBodies;
  readonly response: ResponseBodies;
}

const SUFFIX = { request: 'Request', response: 'Response' } as const;

/**
 * Formats a message on one line, such as `FetchRequest(maxWaitMs=500, topics=[(topic='orders', ...)])`. Fields are in
 * schema order, and quotes and control characters in strings are escaped.
 *
 * `Simplified:` nested structs have no type name, and long byte arrays show only their size.
 */
export function messageText<Kind extends keyof Bodies, Api extends ApiName>(
  api: Api,
  kind: Kind,
  value: Bodies[Kind][Api],
): string {
  return `${api}${SUFFIX[kind]}${valueText(value)}`;
}

/** Formats any value of a message. */
function valueText(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return quoted(value);
  if (value instanceof Uint8Array) return bytesText(value);
  if (Array.isArray(value)) return arrayText(value);
  if (typeof value === 'object')
    return `(${Object.entries(value)
      .map(([name, field]) => `${name}=${valueText(field)}`)
      .join(', ')})`;
  return typeof value === 'number' ? numberText(value) : value === true ? 'true' : 'false';
}

/** Formats an array. Record batches are summarized by count and total size. */
function arrayText(items: readonly unknown[]): string {
  if (items.length === 0) return '[]';
  if (!items.every((item) => item instanceof Uint8Array)) return `[${items.map(valueText).join(', ')}]`;
  let sizeBytes = 0;
  for (const item of items) sizeBytes += item.length;
  return `[${items.length} ${items.length === 1 ? 'batch' : 'batches'}, ${sizeBytes} bytes]`;
}

function bytesText(bytes: Uint8Array): string {
  if (bytes.length > BYTES_SHOWN) return `<${bytes.length} bytes>`;
  let text = '0x';
  for (const byte of bytes) text += byte.toString(16).padStart(2, '0');
  return bytes.length === 0 ? '<0 bytes>' : text;
}

/** Prints `MAX_LONG` as Long.MAX_VALUE, which a JavaScript number cannot represent exactly. */
function numberText(value: number): string {
  return value >= MAX_LONG ? '9223372036854775807' : String(value);
}

function quoted(text: string): string {
  let safe = '';
  for (const char of text) {
    const code = char.charCodeAt(0);
    if (char === "'" || char === '\\') safe += `\\${char}`;
    else if (code < 32 || (code >= 127 && code < 160) || code === 0x2028 || code === 0x2029)
      safe += `\\u${code.toString(16).padStart(4, '0')}`;
    else safe += char;
  }
  return `'${safe}'`;
}
