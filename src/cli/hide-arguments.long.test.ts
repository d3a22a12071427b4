import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runCli } from './cli.ts';

const CANARY = 'sesame';

async function usageError(args: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await runCli(args, { out: print, err: print }), lines.join()).toBe(2);
  return lines.join('\n');
}

/** Each `%` stands for the secret, and each `~` for a space inside an argument. */
const MISTAKES = [
  'serve --sasl-user alice:a bob:%',
  'serve --sasl-user alice:a %',
  'serve --sasl-user alice %',
  'serve --sasl-user alice: --%',
  'serve --sasl-users=alice:%',
  'serve -sasl-user=alice:%',
  'serve --sasl-useralice:%',
  'serve --sasl-user~alice~%',
  'serve -p%',
  'serve alice:%',
  'serve --brokers --sasl-user=alice:%',
  'serve --mode=alice:%',
  'serve --topic alice:%',
  'serve --config ssl.key.password= %',
  'serve --config num.partitions=3,ssl.key.password=%',
  'serve --config num.partitions=3 ssl.key.password=%',
  'serve --tls-cert package.json --tls-key -----BEGIN~KEY-----\n%',
  'serve --tls-cert package.json --tls-key=-----BEGIN~KEY-----\n%',
  'serve~--sasl-user~alice:%',
  '--sasl-user=alice:% serve',
  'run first-look --config=ssl.key.password=%',
  'ctl --token=% describe',
  'ctl create-topic t --configs ssl.key.password=%',
  'ctl create-topic t --configs {"ssl.key.password":%}',
  'ctl create-topic t --configs {"a":"%","b":null}',
  'ctl create-topic t --config={"a":"%"}',
  'ctl create-topic t --partitions a=%',
];

test.each(MISTAKES)('the usage error for %j does not contain the secret', async (line) => {
  const suffix = fc.oneof(
    fc.string(),
    fc.string({ minLength: 60, maxLength: 90 }),
    fc.constantFrom('', '\n\t비밀', "$&'"),
  );
  await fc.assert(
    fc.property(suffix, async (rest) => {
      const args = line.split(' ').map((word) => word.replaceAll('~', ' ').replace('%', () => CANARY + rest));
      expect(await usageError(args)).not.toContain(CANARY);
    }),
    { seed: 1, numRuns: 8 },
  );
});

test.each([
  ['serve --sasl-users=alice:a', "unknown option '--sasl-users=[hidden]'"],
  ['serve --sasl-user alice:a --borkers', "unknown option '[argument 4]'\n(Did you mean --brokers?)"],
  ['serve --topic orders:6 --brokers many', "'many' is invalid"],
  ['run C:\\missing.json', 'missing.json'],
])('the usage error for %s still identifies the argument', async (line, message) => {
  expect(await usageError(line.split(' '))).toContain(message);
});
