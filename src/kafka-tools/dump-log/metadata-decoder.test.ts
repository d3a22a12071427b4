import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runCli } from '../../cli/cli.ts';

const TESTING = fileURLToPath(new URL('../../testing/', import.meta.url));

/** Returns the output of the decoder, and that of Kafka 4.4's tool, without the first line, which names the file. */
async function dumps(
  file: string,
  recorded: string,
  ...options: readonly string[]
): Promise<readonly [string[], string[]]> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(
    await runCli(['dump-log', TESTING + file, '--cluster-metadata-decoder', ...options], { out: print, err: print }),
  ).toBe(0);
  return [
    lines.slice(1),
    readFileSync(TESTING + recorded, 'utf8')
      .split('\n')
      .slice(1, -1),
  ];
}

describe('dump-log --cluster-metadata-decoder', () => {
  test.each([
    ['metadata', '00000000000000000000.log'],
    ['metadata', '00000000000000000160-0000000002.checkpoint'],
    ['metadata-dynamic', '00000000000000000000.log'],
  ])('prints %s/%s as Kafka does', async (folder, name) => {
    const [ours, kafka] = await dumps(
      `goldens-kraft/${folder}/controller/__cluster_metadata-0/${name}`,
      `goldens-kraft/${folder}/${name}.dump.txt`,
    );
    expect(ours).toEqual(kafka);
  });

  test('prints every version of every record type, and malformed records, as Kafka does', async () => {
    // The log has each record once with its defaults and once with all fields set.
    const log = 'all-metadata-records/00000000000000000000.log';
    const [ours, kafka] = await dumps(log, `${log}.dump.txt`, '--skip-record-metadata');
    expect(ours).toEqual(kafka);
  });
});
