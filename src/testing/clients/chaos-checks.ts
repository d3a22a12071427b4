import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { CHAOS_APPLICATIONS, chaosArguments, type ChaosApplication } from './chaos-applications.ts';
import type { Check } from './feature-checks.ts';
import { highwater } from './highwater-process.ts';
import type { Installed } from './install.ts';

const PYTHON_APPLICATION = fileURLToPath(new URL('chaos_application.py', import.meta.url));
const TIMEOUT_MS = 300_000;
const FRANZ_GO_SEEDS = { kraft: 1, zookeeper: 2 } as const;

const NOTHING_WRONG = /PASSED.* Of \d+ records, none was lost, duplicated or reordered in the log\./;
const ONLY_REPEATS = /PASSED.* none was lost or reordered in the log\.[^]*records of "shop" repeated the key and value/;
const RESENT =
  /FAILED\. \d+ records were duplicated by the application's own retry[^]*, after b\d [^]*Fix: Do not send/;

const MOVED = /PASSED.* Group "billing" had \d+ partition moves?/;

const PYTHON_APPLICATIONS: readonly ChaosApplication[] = [
  ...CHAOS_APPLICATIONS,
  { name: 'cooperative', report: MOVED },
  { name: 'handles-failed-offset-fetch', report: /Subscribing again[^]*Chaos verdict: PASSED/ },
  {
    name: 'ignores-failed-offset-fetch',
    report: /Chaos: Consumer .* did not retry[^]*INCONCLUSIVE[^]*Warnings:[^]*did not retry/,
  },
];

/** With two partitions, each of the two members has one, so only an eviction moves one under a sticky assignor. */
const GROUPS = [
  { kind: 'cooperative', partitions: 3 },
  { kind: 'cooperative', partitions: 2 },
  { kind: 'eager', partitions: 3 },
  { kind: 'static', partitions: 3 },
  { kind: 'kip-848', partitions: 3 },
  { kind: 'static-kip-848', partitions: 2 },
] as const;

/** The applications in `franz-go/chaos/`. */
const FRANZ_GO_APPLICATIONS: readonly ChaosApplication[] = [
  { name: 'resends-after-timeout', report: RESENT },
  { name: 'resends-beside-heartbeats', report: RESENT },
  { name: 'sends-heartbeats', report: ONLY_REPEATS },
  { name: 'sends-everything-twice', report: ONLY_REPEATS },
  {
    name: 'one-transactional-producer',
    report: /PASSED.* Of 60 records in committed transactions, none was lost or duplicated/,
  },
  { name: 'short-jobs-retrying-eof', report: NOTHING_WRONG },
  // A broker that shuts down closes its connections cleanly, as in Kafka, and a job may just have opened one.
  { name: 'short-jobs', report: /PASSED|is (TLS|SASL) missing[^]*before the first response[^]*kgo\.AlwaysRetryEOF/ },
  { name: 'copies-at-least-once', restarts: 3, report: /PASSED.* recovered from \d restarts/ },
  {
    name: 'copies-exactly-once',
    restarts: 3,
    report: /PASSED.* recovered from \d restarts.* in committed transactions, none was lost/,
  },
  {
    name: 'commits-outside-transaction',
    restarts: 3,
    report: /was copied \d times[^]*FAILED[^]*"copier-output" repeated the key/,
  },
  ...GROUPS.flatMap(({ kind, partitions }) => [
    {
      name: `commits-processed-work-${kind}`,
      partitions,
      report: MOVED,
    },
    { name: `commits-queued-work-${kind}`, partitions, report: /never processed[^]*FAILED[^]*when a partition moved/ },
  ]),
];

/** Returns a check for each application that chaos must judge. `folder` takes their state. */
export function chaosChecks({ python, franzGoChaos }: Installed, mode: 'kraft' | 'zookeeper', folder: string): Check[] {
  const judge = (client: string, program: string, seed: number, application: ChaosApplication): Check => [
    `${client}: chaos judges the application ${application.name}${application.partitions === undefined ? '' : ` with ${application.partitions} partitions`}`,
    async () => {
      const options = { program, seed, folder: mkdtempSync(join(folder, application.name)) };
      const [node, ...args] = highwater(...chaosArguments(application, options), '--mode', mode);
      // Unlike `spawnSync`, this still reads the report of a run that the timeout has interrupted.
      const child = spawn(node, args, { stdio: ['ignore', 'ignore', 'pipe'], timeout: TIMEOUT_MS });
      const [stderr] = await Promise.all([text(child.stderr), once(child, 'close')]);
      assert.ok(!child.killed, `The command did not end in time:\n${stderr}`);
      assert.match(stderr, application.report);
      assert.equal(child.exitCode, stderr.includes('Chaos verdict: PASSED') ? 0 : 1);
    },
  ];
  // ZooKeeper mode does not serve KIP-848.
  const served = FRANZ_GO_APPLICATIONS.filter(({ name }) => mode === 'kraft' || !name.endsWith('kip-848'));
  return [
    ...PYTHON_APPLICATIONS.map((application) => judge('python', `"${python}" "${PYTHON_APPLICATION}"`, 1, application)),
    ...served.map((application) => judge('franz-go', `"${franzGoChaos}"`, FRANZ_GO_SEEDS[mode], application)),
  ];
}
