import { expect, test } from 'vitest';
import { parseImport } from './parse-import.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';

test('a minified scenario that begins with its topics is not mistaken for a reassignment plan', () => {
  const {
    cluster: { topics, ...cluster },
    ...rest
  } = firstLook;
  const source = JSON.stringify({ cluster: { topics, ...cluster }, ...rest });
  expect(parseImport(source, { withProducers: false })).toMatchObject({ ok: true, kind: 'scenario' });
});

test('a scenario may have comments and trailing commas', () => {
  const scenario = { ...firstLook, title: { en: 'a // b ,}', ko: '/* c */' } };
  const source = `// mine\n${JSON.stringify(scenario).slice(0, -1)}, /* last */ } // end`;
  expect(parseImport(source, { withProducers: false })).toMatchObject({ run: { scenario: { title: scenario.title } } });
});

test('a scenario gets a note for a config without effect', () => {
  const cluster = { ...firstLook.cluster, brokerConfigs: { 'num.network.threads': '2' } };
  expect(parseImport(JSON.stringify({ ...firstLook, cluster }), { withProducers: false })).toMatchObject({
    notes: [{ type: 'configWarning' }],
  });
});
