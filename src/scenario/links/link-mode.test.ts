import { expect, test } from 'vitest';
import { decodeLink, encodeLink } from './link.ts';

test.each([
  ['', 'zookeeper'],
  ['&mode=kraft', 'kraft'],
])('a link with %j opens in %s mode and is written back unchanged', (field, mode) => {
  const link = `#/1/default-cluster?seed=1${field}&t=33s`;
  const decoded = decodeLink(link);
  expect(decoded).toMatchObject({ run: { scenario: { cluster: { mode } } } });
  expect(decoded.ok && encodeLink(decoded.run)).toEqual({ ok: true, link });
});

test.each([
  ['default-cluster?mode=raft', /mode can be kraft or zookeeper/],
  ['zookeeper-majority?mode=kraft', /cannot run in kraft mode: its script names the machine zk/],
])('rejects the link %s', (link, reason) => {
  const decoded = decodeLink(`#/1/${link}`);
  expect(decoded.ok ? null : decoded.reason).toMatch(reason);
});
