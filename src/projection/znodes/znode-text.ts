/** Data of znodes as text: most are JSON, some a number, some are empty. */

/** JSON with an indentation, lists of plain values in one line; whatever is no JSON object as it is. */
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

/** What says most of a znode, in this order; Kafka writes fields in that of a hash map. */
const TELLING = [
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

/** What a line of the tree has room for: names with their values, the telling ones first, without the version of the format. */
export function briefText(data: string): string {
  const value = parse(data);
  if (typeof value !== 'object' || value === null) return data;
  const rank = (name: string): number => (TELLING.includes(name) ? TELLING.indexOf(name) : TELLING.length);
  return Object.entries(value)
    .filter(([name]) => name !== 'version')
    .toSorted((a, b) => rank(a[0]) - rank(b[0]))
    .map(([name, field]) => `${name} ${brief(field)}`)
    .join(', ');
}

/** No line has room for more, and a topic may have hundreds of partitions. */
const MOST_LETTERS = 300;

/** A brief text, and ever shorter ones that end behind a whole word or a whole list. */
export function briefsOf(text: string): readonly string[] {
  const ends = [...text.slice(0, MOST_LETTERS).matchAll(/, |\],(?! )/g)].map(({ index }) => index + 2).toReversed();
  return [text, ...[...ends, text.indexOf(' ') + 1, 0].map((end) => `${text.slice(0, end)}…`)];
}

function brief(value: unknown): string {
  if (typeof value === 'string') return value;
  return JSON.stringify(value).replaceAll('"', '');
}

/** Null for what is no JSON: the reader sees it as it stands. */
function parse(data: string): unknown {
  try {
    return JSON.parse(data) as unknown;
  } catch {
    return null;
  }
}
