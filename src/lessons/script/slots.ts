/** The blanks that a menu can fill. */
export type SlotName =
  | 'partition'
  | 'topic'
  | 'broker'
  | 'machine'
  | 'peer'
  | 'group'
  | 'client'
  | 'count'
  | 'config'
  | 'value';
export type Slots = Readonly<Partial<Record<SlotName, string | number>>>;

const SLOT = /\$([a-z]+)/g;
const LITERAL = String.raw`-?\d+(?:\.\d+)?|"(?:[^"\\\p{Cc}]|\\["\\nt])*"`;

/** Returns the blanks of an expression, such as `$broker`, in order. */
export function slotNamesIn(text: string): readonly SlotName[] {
  return Array.from(text.matchAll(SLOT), ([, name]) => name as SlotName);
}

export function fillSource(template: string, slots: Slots): string {
  return template.replaceAll(SLOT, (_, name: SlotName) => JSON.stringify(slots[name] ?? ''));
}

/** The inverse of `fillSource`. Returns null if the expression has another form. */
export function matchSource(template: string, source: string): Slots | null {
  const pattern = template.replaceAll(/[()[\]|]/g, '\\$&').replaceAll(SLOT, () => `(${LITERAL})`);
  const literals = new RegExp(`^${pattern}$`, 'u').exec(source)?.slice(1);
  if (literals === undefined) return null;
  const values = literals.map((one) => (one.startsWith('"') ? (JSON.parse(one) as string) : Number(one)));
  const slots: Slots = Object.fromEntries(slotNamesIn(template).map((name, i) => [name, values[i]]));
  return fillSource(template, slots) === source ? slots : null;
}
