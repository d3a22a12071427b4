import { expect, test } from 'vitest';
import { COMMANDS, type CommandSpec } from '../../engine/world/command.ts';
import type { FieldSpec, FieldSpecs } from '../../engine/world/fields.ts';

const HEADINGS: Record<CommandSpec['target'], string> = {
  process: 'Processes and power',
  zone: 'Zones',
  site: 'The whole cluster',
  disk: 'Disks',
  link: 'Network links',
  request: 'Requests and responses',
  topology: 'Adding and removing machines',
  network: 'Container networks',
  admin: 'The admin client',
  producer: 'Producers',
  consumer: 'Consumers',
  application: 'Applications',
  external: 'Real clients',
};

function describeField(spec: FieldSpec): string {
  switch (spec.kind) {
    case 'text':
      return `text of up to ${spec.max} characters`;
    case 'integer':
    case 'number':
      return `${spec.kind} from ${spec.min}${spec.max === Number.MAX_SAFE_INTEGER ? '' : ` to ${spec.max}`}`;
    case 'boolean':
      return 'true or false';
    case 'bytes':
      return `base64 text of up to ${spec.max} bytes`;
    case 'choice':
      return [
        ...spec.words.map((word) => `\`${word}\``),
        ...(spec.orNumber === null ? [] : [describeField(spec.orNumber)]),
      ].join(' or ');
    case 'list':
      return `list of up to ${spec.max} items, each: ${describeField(spec.item)}`;
    case 'table':
      return `object with up to ${spec.max} keys, each value: ${describeField(spec.item)}`;
    case 'nullable':
      return `null, or ${describeField(spec.inner)}`;
    case 'optional':
      return `optional, ${describeField(spec.inner)}`;
    case 'object':
      return 'object';
    case 'variant':
      return `object whose \`type\` is ${Object.keys(spec.options)
        .map((type) => `\`${type}\``)
        .join(' or ')}`;
  }
}

function nestedFields(spec: FieldSpec): FieldSpecs {
  if (spec.kind === 'object') return spec.fields;
  if (spec.kind === 'variant')
    return Object.fromEntries(Object.values(spec.options).flatMap((fields) => Object.entries(fields)));
  return 'inner' in spec ? nestedFields(spec.inner) : 'item' in spec ? nestedFields(spec.item) : {};
}

function meaningOf(name: string, spec: FieldSpec): string {
  if (spec.meaning !== undefined) return spec.meaning;
  if ('inner' in spec) return meaningOf(name, spec.inner);
  throw new Error(`The field ${name} needs a description. Wrap it in described().`);
}

function fieldLines(fields: FieldSpecs, indent: string): string[] {
  return Object.entries(fields).flatMap(([name, spec]) => [
    `${indent}- \`${name}\` (${describeField(spec)}): ${meaningOf(name, spec)}`,
    ...fieldLines(nestedFields(spec), `${indent}  `),
  ]);
}

test('docs/reference/commands.md matches the command table (npm run update rewrites it)', async () => {
  const sections = Object.entries(HEADINGS).flatMap(([target, heading]) => [
    `## ${heading}`,
    ...Object.entries<CommandSpec>(COMMANDS)
      .filter(([, spec]) => spec.target === target)
      .flatMap(([type, { summary, fields }]) => [`### ${type}`, summary, fieldLines(fields, '').join('\n')]),
  ]);
  const introduction =
    'A command is a JSON object with a `type` and the fields below, such as `{ "type": "killProcess", "machine": "b1" }`.\n' +
    '[Scenarios](scenarios.md), lessons, [links and embedded pages](links-and-embedding.md) all accept the same commands.\n' +
    'This page is generated from the table in `src/engine/world/command.ts`.';
  const page = ['# Command reference', introduction, ...sections].filter((part) => part !== '').join('\n\n');
  await expect(`${page}\n`).toMatchFileSnapshot('../../../docs/reference/commands.md');
});
