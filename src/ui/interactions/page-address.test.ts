import { expect, test } from 'vitest';
import { isLocalHost } from './page-address.ts';

test('recognizes only local host names', () => {
  const local = ['localhost', 'class.localhost', '127.0.0.1', '0.0.0.0', '[::1]'];
  expect([...local, 'example.org', 'localhost.example.org', '192.0.2.1'].filter(isLocalHost)).toEqual(local);
});
