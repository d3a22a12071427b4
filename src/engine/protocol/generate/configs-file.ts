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

/** Returns the source of `configs/generated/kafka-configs.ts`, with the configs in Kafka's definition order. */
export function configsFile(recorded: string): string {
  const definitions = recorded
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Definition);
  const lines = ["import type { ConfigDef } from '../config-def.ts';"];
  for (const of of TABLES) {
    lines.push('', `export const ${of.toUpperCase()}_DEFINITIONS: readonly ConfigDef[] = [`);
    for (const one of definitions) if (one.of === of) lines.push(`  ${row(one)},`);
    lines.push('];');
  }
  return `${lines.join('\n')}\n`;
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
