/** Formats znode data, which is usually JSON but may be a number or empty. */

/** Pretty-prints JSON, keeping arrays on one line. Other data is returned unchanged. */
export function formattedText(data: string): string {
  const value = parse(data);
  return typeof value === 'object' && value !== null ? layOut(value, '') : data;
}

function layOut(value: unknown, indent: string): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((item) => layOut(item, indent)).join(', ')}]`;
  const inner = `${indent}  `;
  const fields = Object.entries(value).map(
    ([name, field]) => `${inner}${JSON.stringify(name)}: ${layOut(field, inner)}`,
  );
  return fields.length === 0 ? '{}' : `{\n${fields.join(',\n')}\n${indent}}`;
}

/** The most informative fields, in display order. Kafka writes fields in hash map order. */
const KEY_FIELDS = [
  'leader',
  'isr',
  'leader_epoch',
  'brokerid',
  'host',
  'port',
  'rack',
  'partitions',
  'adding_replicas',
  'removing_replicas',
  'config',
  'id',
];

/** Returns a one-line summary of a znode's fields, most informative first and without the format version. */
export function briefText(data: string): string {
  const value = parse(data);
  if (typeof value !== 'object' || value === null) return data;
  const rank = (name: string): number => (KEY_FIELDS.includes(name) ? KEY_FIELDS.indexOf(name) : KEY_FIELDS.length);
  return Object.entries(value)
    .filter(([name]) => name !== 'version')
    .toSorted((a, b) => rank(a[0]) - rank(b[0]))
    .map(([name, field]) => `${name} ${brief(field)}`)
    .join(', ');
}

/** No line fits more characters, and a topic may have hundreds of partitions. */
const MAX_CHARACTERS = 300;

/** Returns the text followed by ever shorter truncations, each ending at a word or list boundary. */
export function truncationsOf(text: string): readonly string[] {
  const ends = [...text.slice(0, MAX_CHARACTERS).matchAll(/, |\],(?! )/g)].map(({ index }) => index + 2).toReversed();
  return [text, ...[...ends, text.indexOf(' ') + 1, 0].map((end) => `${text.slice(0, end)}…`)];
}

function brief(value: unknown): string {
  if (typeof value === 'string') return value;
  return JSON.stringify(value).replaceAll('"', '');
}

/** Returns null for data that is not JSON, which is then shown unchanged. */
function parse(data: string): unknown {
  try {
    return JSON.parse(data) as unknown;
  } catch {
    return null;
  }
}
