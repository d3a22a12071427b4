/** A Kafka config definition, as recorded in `config-definitions.jsonl`. */
interface Definition {
  readonly of: 'broker' | 'topic' | 'producer' | 'consumer';
  readonly name: string;
  readonly type: string;
  readonly default: string | null;
  readonly valid: string | null;
  readonly update?: string;
  readonly internal?: true;
  readonly broker?: readonly (readonly [string, number])[];
}

const TABLES = ['broker', 'topic', 'producer', 'consumer'] as const;

/**
 * Returns the source of `configs/generated/kafka-configs.ts`. It has the configs of Kafka 3.9 in definition order, and
 * those of 4.4 as differences, which keeps the page's bundle small.
 */
export function configsFile(recorded: { readonly older: string; readonly newer: string }): string {
  const lines = ["import type { ConfigDef } from '../config-def.ts';"];
  for (const of of TABLES) {
    const [older, newer] = [definitionsOf(recorded.older, of), definitionsOf(recorded.newer, of)];
    const rows = older.map(row);
    const changed = newer.map(row).filter((one) => !rows.includes(one));
    const removed = older.map(({ name }) => name).filter((name) => !newer.some((one) => one.name === name));
    const prefix = of.toUpperCase();
    lines.push(
      `export const ${prefix}_DEFINITIONS: readonly ConfigDef[] = [\n${rows.join(',\n')}\n];`,
      `export const ${prefix}_CHANGED: readonly ConfigDef[] = [\n${changed.join(',\n')}\n];`,
      `export const ${prefix}_REMOVED: readonly string[] = ${JSON.stringify(removed)};`,
    );
  }
  return `${lines.join('\n')}\n`;
}

/** Parses one owner's definitions. A validator without a description accepts any list. */
function definitionsOf(recorded: string, owner: Definition['of']): readonly Definition[] {
  return recorded
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Definition)
    .filter(({ of }) => of === owner)
    .map((one) => (one.valid === '' ? { ...one, valid: null } : one));
}

function row({ name, type, default: defaultText, valid, update, internal, broker }: Definition): string {
  const fields = [
    `name: ${JSON.stringify(name)}`,
    `type: '${type}'`,
    `defaultText: ${JSON.stringify(defaultText)}`,
    `valid: ${JSON.stringify(valid)}`,
  ];
  if (update !== undefined) fields.push(`update: '${update}'`);
  if (internal === true) fields.push('internal: true');
  if (broker !== undefined)
    fields.push(
      `synonyms: [${broker.map(([synonym, factor]) => `{ name: ${JSON.stringify(synonym)}, factor: ${factor} }`).join(', ')}]`,
    );
  return `{ ${fields.join(', ')} }`;
}
