import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runConformance, type ConformanceResult } from './conformance.ts';

const recorded = (path: string): string =>
  readFileSync(new URL(`../testing/goldens-kraft/${path}`, import.meta.url), 'utf8');

/** Checks a folder that holds only this file. */
function check(path: string, text: string): ConformanceResult & { readonly failures: readonly string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, 'cli'));
  writeFileSync(join(folder, path), text);
  const lines: string[] = [];
  return {
    ...runConformance(folder, (line) => lines.push(line)),
    failures: lines.filter((line) => line.startsWith('FAIL')),
  };
}

describe('the tool transcripts of Kafka 4.4', () => {
  test.each([
    ['admin', 36],
    ['cluster', 9],
    ['configs', 7],
    ['features', 10],
    ['groups', 20],
    ['metadata-quorum', 9],
    ['share-group-state.dump', 31],
    ['share-groups', 13],
    ['topics', 24],
  ])('%s.txt passes under another name', (name, passed) => {
    expect(check('cli/session.txt', recorded(`cli/${name}.txt`))).toEqual({
      passed,
      failed: 0,
      skipped: 0,
      failures: [],
    });
  });

  test('storage.txt is skipped', () => {
    expect(check('cli/session.txt', recorded('cli/storage.txt'))).toMatchObject({ passed: 0, skipped: 11 });
  });

  test('passes with other names and another active controller', () => {
    const swapped = (id: string): string => (id === '101' ? '103' : '101');
    const quorum = recorded('cli/metadata-quorum.txt').replaceAll(/(?<=^|LeaderId: +|controller )10[13]\b/gm, swapped);
    expect(check('cli/a.txt', quorum).failures).toEqual([]);
    expect(
      check('cli/b.txt', recorded('cli/topics.txt').replaceAll('shop', 'store').replaceAll('pair', 'both')).failures,
    ).toEqual([]);
  });

  test.each([
    ['another delivery count', 'share-group-state.dump', '"deliveryCount":5', '"deliveryCount":6'],
    ['another ELR', 'topics', 'Isr: 1\tElr: 2', 'Isr: 1\tElr: 3'],
    ['a broker that is not fenced', 'cluster', 'r3 fenced  ', 'r3 unfenced'],
    ['a killed controller that does not lag', 'metadata-quorum', '274         \t12 ', '286         \t0  '],
    ['another feature level', 'features', 'FinalizedVersionLevel: 2', 'FinalizedVersionLevel: 1'],
    ['another error for a group with members', 'groups', 'The group is not empty.', 'The group is busy.'],
  ])('fails on %s', (_, name, text, other) => {
    expect(check('cli/session.txt', recorded(`cli/${name}.txt`).replace(text, other)).failures).toHaveLength(1);
  });
});

describe('api-versions.json', () => {
  const text = recorded('api-versions.json');

  test('passes, and skips the APIs that a broker and a controller do not serve', () => {
    expect(check('api-versions.json', text)).toMatchObject({ failed: 0, skipped: 2 });
  });

  test('fails on other versions of an API', () => {
    expect(check('api-versions.json', text.replace('"maxVersion":13', '"maxVersion":12')).failures).toEqual([
      'FAIL api-versions.json broker API 0: versions of Produce: expected [0,12], got [0,13]',
    ]);
  });
});
