import { expect, test } from 'vitest';
import { parseSetting } from './producer-settings.ts';

test.each([
  ['batch.size', ' 16,384 ', '16384'],
  ['batch.size', '16 384', '16384'],
  ['linger.ms', '５００', '500'],
  ['linger.ms', '007', '7'],
  ['rate', '.5', '0.5'],
  ['rate', '300', '300'],
  ['rate', '0,5', null],
  ['linger.ms', '1.5', null],
  ['linger.ms', '5 ms', null],
  ['linger.ms', '-1', null],
  ['linger.ms', '', null],
] as const)('%s typed as "%s" is read as %s', (name, text, expected) => {
  expect(parseSetting(name, text)).toBe(expected);
});
