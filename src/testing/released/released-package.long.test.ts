import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { highwater, node } from '../built-command.ts';
import { temporaryPath } from '../temporary-path.ts';
import released from './9c408ad2/interfaces.json';
import additions from './cb820da6/additions.json';
import laterAdditions from './f7a3ddf0/additions.json';
import { missingPaths, pathOf } from './releases.ts';

const DESCRIBED_CLUSTER = `Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs:
\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr: 

GROUP    TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST       CLIENT-ID
billing  orders  0          1               1               0    reader-1     /10.0.0.1  reader

{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,1]}]}
`;

test.each([
  ['9c408ad2', 'every method works\n'],
  ['cb820da6', 'every new method works\n'],
  ['f7a3ddf0', 'every new method works\n'],
])('a program that uses every option and method of release %s still runs', (release, printed) => {
  const { status, out, err } = node([pathOf(`${release}/library.mjs`)]);
  expect({ status, out }, err).toEqual({ status: 0, out: printed });
});

test("a typed program of each release compiles with the package's declarations", () => {
  const programs = ['9c408ad2', 'cb820da6', 'f7a3ddf0'].map((release) => pathOf(`typed/${release}.mts`));
  const options = '--ignoreConfig --noEmit --strict --skipLibCheck --module nodenext --target es2022 --lib es2022';
  const compiler = pathOf('../../../node_modules/typescript/bin/tsc');
  expect(node([compiler, ...options.split(' '), ...programs])).toMatchObject({ out: '', status: 0 });
});

test('the library declares every released type', () => {
  const declared = readFileSync(pathOf('../../../lib/api/index.d.ts'), 'utf8').match(
    /(?<=export (type|interface) )\w+/g,
  );
  expect(declared).toEqual(
    expect.arrayContaining([...released.library.types, ...additions.libraryTypes, ...laterAdditions.libraryTypes]),
  );
});

test.each([
  ['import', ['import', '-'], DESCRIBED_CLUSTER],
  ['simulate', ['simulate', '--seeds', '3'], ''],
  ['simulate <scenario>', ['simulate', 'acks1-loses-data', '--guarantee', 'no-loss', '--jobs', '1'], ''],
] as const)('the JSON of %s has every released key', (name, args, input) => {
  expect(missingPaths(highwater([...args, '--json'], input).out, released.json[name])).toEqual([]);
});

test('a line of --trace-out has every released key', () => {
  const path = temporaryPath('trace.jsonl');
  highwater(['run', 'first-look', '--until', '1s', '--trace-out', path]);
  const [line = ''] = readFileSync(path, 'utf8').split('\n');
  expect(missingPaths(line, released.json['run --trace-out'])).toEqual([]);
});

test('serve prints the bootstrap servers, and passes them to its command', () => {
  const { prints, environment } = released.cli.serve;
  const { status, out, err } = highwater([
    'serve',
    '--port',
    '0',
    '--no-open',
    '--run',
    `node -p process.env.${environment}`,
  ]);
  const [servers] = /^127\.0\.0\.1:.*/m.exec(out) ?? [];
  expect(out + err).toContain(`${prints}${servers}`);
  expect(status).toBe(0);
});
