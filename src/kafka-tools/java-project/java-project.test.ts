import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import type { ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import { javaListing } from '../../engine/client/application/java-listing.ts';
import { userText } from '../../testing/user-text.ts';
import { javaProjectFiles, javaProjectZip, type JavaProjectOptions } from './java-project.ts';

const FORWARDER: ApplicationSpec = {
  program: ['newConsumer', 'newProducer', 'subscribe', 'poll', 'forRecords', 'readOrder', 'send', 'end'],
  topic: 'orders',
  outputTopic: 'invoices',
};
const OPTIONS: JavaProjectOptions = { name: 'invoicer-1', database: {} };
const STRING_LITERAL = /"(?:[^"\\\n]|\\.)*"/g;

function sourceOf(name: string, spec: ApplicationSpec, options = OPTIONS): string {
  return javaProjectFiles(spec, options)[`src/main/java/example/${name}.java`] ?? '';
}

/** Returns a spec and options that have the same text wherever a user can write one. */
function withText(text: string): readonly [ApplicationSpec, JavaProjectOptions] {
  const configs = { [text]: text };
  return [
    { ...FORWARDER, topic: text, outputTopic: text, group: text, consumerConfigs: configs, producerConfigs: configs },
    { name: text, database: { orders: [text], newOrders: [text] }, orders: [text] },
  ];
}

/** Returns the values of the string literals in a Java file. */
function literalsOf(source: string): readonly string[] {
  return (source.match(STRING_LITERAL) ?? []).map((literal) =>
    literal.slice(1, -1).replaceAll(/\\(u[0-9a-f]{4}|[0-7]{3}|.)/g, (_, escape: string) => {
      if (escape.length === 1) return escape;
      return String.fromCharCode(escape.length === 3 ? parseInt(escape, 8) : parseInt(escape.slice(1), 16));
    }),
  );
}

test('the body of run() is exactly the listing', () => {
  const body = /throws Exception \{\n(.*?)\n {4}\}/s.exec(sourceOf('Application', FORWARDER))?.[1];
  expect(body?.split('\n')).toEqual(javaListing(FORWARDER).map(({ depth, text }) => '    '.repeat(depth + 2) + text));
});

test.each([
  [FORWARDER.program, 'run(Properties consumerProps, Properties producerProps)'],
  [['newProducer'], 'run(Properties props)'],
  [['sleep'], 'run()'],
] as const)('run() takes the properties of the clients that the program creates (%#)', (program, signature) => {
  expect(sourceOf('Application', { ...FORWARDER, program })).toContain(`static void ${signature} throws`);
});

test('the placeholder in a config becomes the name of the instance', () => {
  const producerConfigs = { a: '{instance}', b: 'x-{instance}{instance}-y', c: '' };
  const source = sourceOf('Application', { ...FORWARDER, producerConfigs });
  expect(source).toContain('configs.put("a", instance);');
  expect(source).toContain('configs.put("b", "x-" + instance + instance + "-y");');
  expect(source).toContain('configs.put("c", "");');
});

test.each([
  ['insertBill', false],
  ['insertBillIfAbsent', true],
] as const)('with %s, the unique index on bills is %s', (insert, isUnique) => {
  const source = sourceOf('Settings', { topic: 'orders', program: ['forStoredOrders', insert, 'end'] });
  expect(source).toContain(`BILLS_ARE_UNIQUE = ${isUnique};`);
});

test('the dead-letter topic is created only for a program that writes it', () => {
  const program = FORWARDER.program.map((name) => (name === 'send' ? 'sendDeadLetter' : name));
  expect(literalsOf(sourceOf('Settings', { ...FORWARDER, program }))).toContain('orders.dlq');
  expect(literalsOf(sourceOf('Settings', FORWARDER))).not.toContain('orders.dlq');
});

test('a program without a consumer gets no sample orders in its topic', () => {
  const source = sourceOf('Settings', { topic: 'orders', program: ['newProducer'] }, { ...OPTIONS, orders: ['#1'] });
  expect(source).toContain('INPUT_ORDERS = List.of();');
});

test('the zip has the files in a folder that is named after the application', () => {
  const zipped = Object.entries(unzipSync(javaProjectZip(FORWARDER, OPTIONS)));
  expect(zipped.map(([path, bytes]) => [path, strFromU8(bytes)])).toEqual(
    Object.entries(javaProjectFiles(FORWARDER, OPTIONS)).map(([path, text]) => [`invoicer-1-java/${path}`, text]),
  );
});

test('the pom names no repository', () => {
  expect(javaProjectFiles(FORWARDER, OPTIONS)['pom.xml']).not.toMatch(/repositor|<url>/i);
});

test('any text changes only the values of Java string literals, and is kept in them', async () => {
  const plain = javaProjectFiles(...withText('TEXT'));
  const javaSyntax = fc.constantFrom('\\u0022', '\\u000a', '*/', '"); exit(1); //', '${user.home}', '__proto__');
  await fc.assert(
    fc.property(fc.oneof(userText, javaSyntax), (text) => {
      const files = javaProjectFiles(...withText(text));
      expect(Object.keys(files)).toEqual(Object.keys(plain));
      for (const [path, expected] of Object.entries(plain)) {
        const actual = files[path] ?? '';
        if (!/\/(Application|Settings)\.java$/.test(path)) {
          expect(actual).toBe(expected);
          continue;
        }
        expect(actual).toMatch(/^[ -~\n]*$/);
        expect(actual.replaceAll(STRING_LITERAL, '""')).toBe(expected.replaceAll(STRING_LITERAL, '""'));
        expect(literalsOf(actual)).toEqual(literalsOf(expected).map((value) => (value === 'TEXT' ? text : value)));
      }
    }),
    { seed: 58, numRuns: 200 },
  );
});

test('a backslash after an unpaired surrogate gets an octal escape, because javac 17 would misread two backslashes', () => {
  expect(sourceOf('Settings', { ...FORWARDER, topic: '\uD800\\u0022' })).toContain('"\\ud800\\134u0022"');
});

test('no name takes a file of the zip out of its folder', async () => {
  await fc.assert(
    fc.property(userText, (name) => {
      const paths = Object.keys(unzipSync(javaProjectZip(FORWARDER, { ...OPTIONS, name })));
      expect(paths.filter((path) => !/^[a-z0-9][a-z0-9-]*-java(\/\w[\w.]*)+$/i.test(path))).toEqual([]);
    }),
    { seed: 58, numRuns: 50 },
  );
});
