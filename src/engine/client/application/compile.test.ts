import { expect, test } from 'vitest';
import { compileError, MAX_LINES } from './compile.ts';
import { javaListing } from './java-listing.ts';
import type { Program } from './statements.ts';

const programOf = (names: string): Program => names.split(' ') as unknown as Program;

test.each<[string, object | null]>([
  ['newConsumer whileTrue poll forRecords readOrder insertBill end end', null],
  ['poll', { line: 1, kind: 'undeclared', variable: 'consumer' }],
  ['forOutbox end insertBill', { line: 3, kind: 'undeclared', variable: 'order' }],
  ['newConsumer try poll catchException skipIfEmpty end', { line: 5, kind: 'undeclared', variable: 'records' }],
  ['forOutbox forOutbox end end', { line: 2, kind: 'redeclared', variable: 'order' }],
  ['forOutbox end forOutbox end', null],
  ['try catchException try catchException end end', { line: 4, kind: 'redeclared', variable: 'e' }],
  ['try break catchException end', { line: 2, kind: 'outsideLoop' }],
  ['whileTrue end sleep', { line: 3, kind: 'unreachable' }],
  ['whileTrue break end sleep', null],
  ['whileTrue forOutbox break end end sleep', { line: 6, kind: 'unreachable' }],
  ['whileTrue continue sleep end', { line: 3, kind: 'unreachable' }],
  ['whileTrue try continue catchException end sleep end', null],
  ['whileTrue try continue catchException break end sleep end', { line: 7, kind: 'unreachable' }],
  ['whileTrue', { line: 1, kind: 'unclosed' }],
  ['sleep end', { line: 2, kind: 'unopened' }],
  ['try end', { line: 1, kind: 'tryWithoutCatch' }],
  ['whileTrue catchException end', { line: 2, kind: 'catchWithoutTry' }],
  ['try catchCommitFailed catchException end', { line: 3, kind: 'secondCatch' }],
  ['whileTrue newProducer end', { line: 2, kind: 'nestedConstructor' }],
])('compiles “%s” with the error %o', (names, error) => {
  expect(compileError(programOf(names))).toEqual(error);
});

test('rejects the first line beyond the limit', () => {
  const sleeps = (length: number): Program => Array.from({ length }, () => 'sleep');
  expect([compileError(sleeps(MAX_LINES)), compileError(sleeps(MAX_LINES + 1))]).toEqual([
    null,
    { line: MAX_LINES + 1, kind: 'tooLong' },
  ]);
});

test('a listing indents blocks and keeps a topic inside its string literal', () => {
  const program = programOf('newConsumer try subscribe catchException logException end');
  expect(
    javaListing({ program, topic: '"));\n\\u0022주' }).map(({ depth, text }) => '  '.repeat(depth) + text),
  ).toEqual([
    'var consumer = new KafkaConsumer<String, Order>(props);',
    'try {',
    String.raw`  consumer.subscribe(List.of("\"));\012\\u0022` + '\\uc8fc"));',
    '} catch (Exception e) {',
    '  log(e);',
    '}',
  ]);
});
