import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { runCli } from './cli.ts';
import type { ClusterReport } from './cluster-report.ts';

const CASES = fileURLToPath(new URL('../testing/cases/import/', import.meta.url));

async function run(...args: readonly string[]): Promise<{ status: number; out: string; err: string }> {
  const output = { out: '', err: '' };
  const status = await runCli(args, { out: (line) => (output.out += line), err: (line) => (output.err += line) });
  return { status, ...output };
}

/** Parses a report, and sorts the lists whose order has no meaning. */
function parseReport(json: string): Partial<ClusterReport> {
  return JSON.parse(json, (key, value: unknown) =>
    ['isr', 'brokers', 'liveBrokers'].includes(key) ? (value as number[]).toSorted((a, b) => a - b) : value,
  ) as Partial<ClusterReport>;
}

const names = readdirSync(CASES).flatMap((file) => /^(.*)\.expected\.json$/.exec(file)?.[1] ?? []);

test.each(names)('import --json reproduces the cluster of %s', async (name) => {
  const { status, out, err } = await run('import', join(CASES, `${name}.txt`), '--json');
  expect({ status, err }).toEqual({ status: 0, err: '' });
  const expected = parseReport(readFileSync(join(CASES, `${name}.expected.json`), 'utf8'));
  const report = parseReport(out);
  // A case lists only the partitions that its text describes, and `*` stands for any group.
  const topics = Object.entries(report.topics ?? {}).map(([topic, found]): [string, unknown] => [
    topic,
    { ...found, partitions: found.partitions.slice(0, expected.topics?.[topic]?.partitions?.length) },
  ]);
  expect({
    ...report,
    topics: Object.fromEntries(topics),
    groups: { ...report.groups, '*': Object.values(report.groups ?? {})[0] },
  }).toMatchObject(expected);
});

test('import prints a fenced scenario as that scenario', async () => {
  const { status, out } = await run('import', join(CASES, 'fenced-scenario-1.txt'));
  expect([status, JSON.parse(out)]).toMatchObject([0, { name: 'fenced', untilMs: 30_000 }]);
});

test('import rejects invalid input with its line and reason, and exits with 2', async () => {
  expect(await run('import', join(CASES, 'invalid-1.txt'), '--json')).toEqual({
    status: 2,
    out: '',
    err: expect.stringMatching(/invalid-1\.txt: line 2: the leader 9 is not one of the replicas$/),
  });
});

test('import -o writes a scenario that run accepts, and prints the notes on standard error', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-import-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const target = join(folder, 'scenario.json');
  expect(await run('import', join(CASES, 'observers-1.txt'), '-o', target)).toEqual({
    status: 0,
    out: '',
    err: expect.stringContaining('Apache Kafka has no observers'),
  });
  expect(await run('run', target, '--until', '1s')).toMatchObject({ status: 0 });
});

test('import takes a share link in place of a file', async () => {
  const { status, out } = await run('import', 'http://localhost:4173/#/1/first-look?t=28s');
  expect([status, JSON.parse(out)]).toMatchObject([0, { openMs: 28_000 }]);
});

test('import combines several files, and names the one that it rejects', async () => {
  const compose = join(CASES, 'compose.yml');
  const { out } = await run('import', compose, join(CASES, 'kcat-1.txt'));
  expect(JSON.parse(out)).toMatchObject({
    cluster: { mode: 'kraft', topics: [{ assignment: {} }] },
    assumed: ['acks'],
  });
  expect((await run('import', compose, join(CASES, 'invalid-1.txt'))).err).toMatch(
    /^highwater: invalid-1\.txt: line 2: /,
  );
});
