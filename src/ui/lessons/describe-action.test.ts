import { expect, test } from 'vitest';
import { COMMANDS, type Command } from '../../engine/world/command.ts';
import type { FieldSpec, FieldSpecs } from '../../engine/world/fields.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { playToOpening } from '../../lessons/play-lesson.test-support.ts';
import { en } from '../i18n/en.ts';
import { ko } from '../i18n/ko.ts';
import { panelStringsEn } from '../i18n/panel-strings-en.ts';
import { panelStringsKo } from '../i18n/panel-strings-ko.ts';
import { narrateAction } from './describe-action.ts';

const { servers } = playToOpening(ownLesson, 1).view().run;
const narrate = (command: Command): string[] =>
  [
    { ...en, ...panelStringsEn },
    { ...ko, ...panelStringsKo },
  ].map((strings) => narrateAction(servers, strings, [command]));

function sampleOf(field: FieldSpec): unknown {
  if ('inner' in field) return sampleOf(field.inner);
  if (field.kind === 'object') return samplesOf(field.fields);
  if (field.kind === 'choice') return field.words[0];
  if (field.kind === 'list') return [sampleOf(field.item)];
  if (field.kind === 'table' || field.kind === 'variant') return {};
  return field.kind === 'boolean' ? false : field.kind === 'text' ? 'b1' : 2;
}

function samplesOf(fields: FieldSpecs): object {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, sampleOf(field)]));
}

test.each(Object.entries(COMMANDS))('%s is narrated as a sentence without field names', (type, { fields }) => {
  const [english, korean] = narrate({ type, ...samplesOf(fields) } as Command);
  expect(`${english} ${korean}`).not.toMatch(/=|[a-z][A-Z]|undefined|null|object|\([이을과으]\)/);
  expect(korean).toMatch(/니다( \(.*\))?$/);
});

test.each<[Command, string]>([
  [
    { type: 'produce', client: 'p', topic: 'orders', partition: 0, key: null, value: 'hello' },
    '“hello” is sent to orders-0',
  ],
  [
    { type: 'produce', client: 'p', topic: 'orders', partition: null, key: null, value: 'hello' },
    '“hello” is sent to orders',
  ],
  [{ type: 'killProcess', machine: 'b1' }, 'Broker 1 is killed'],
  [{ type: 'killProcess', machine: 'consumer-1' }, 'consumer-1 is killed'],
  [
    { type: 'alterProducer', client: 'p', configs: { acks: '1', retries: null }, workload: { recordsPerSecond: 0 } },
    'The settings of p are changed (records per second: 0, acks=1, retries returns to its default)',
  ],
])('%j reads as narration', (command, sentence) => {
  expect(narrate(command)[0]).toBe(sentence);
});

test('a KRaft controller has the name that the stage gives it', () => {
  const controllers = [{ host: 'c102', brokerId: null, quorumId: 102 }];
  const sentence = narrateAction(controllers, { ...en, ...panelStringsEn }, [{ type: 'killProcess', machine: 'c102' }]);
  expect(sentence).toMatch(/^Controller 102 /);
});
