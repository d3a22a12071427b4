import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runCli } from '../../cli/cli.ts';

test.each(['member-record', 'offsets'])('--offsets-decoder prints %s as Kafka 4.4 does', async (name) => {
  const folder = fileURLToPath(new URL(`../../testing/group-records/${name}/`, import.meta.url));
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  await runCli(['dump-log', `${folder}00000000000000000000.log`, '--offsets-decoder'], { out: print, err: print });
  expect(lines.slice(1)).toEqual(readFileSync(`${folder}expected.txt`, 'utf8').split('\n').slice(1, -1));
});
