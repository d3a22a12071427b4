import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { highwater } from '../testing/built-command.ts';
import { CHAOS_APPLICATIONS, chaosArguments } from '../testing/clients/chaos-applications.ts';
import { IS_SWEEP } from '../testing/sweep/seeds.ts';
import { temporaryPath } from '../testing/temporary-path.ts';

const APPLICATION = fileURLToPath(new URL('../testing/clients/chaos-application.mjs', import.meta.url));

const APPLICATIONS = CHAOS_APPLICATIONS.filter(({ name }) => IS_SWEEP || ['correct', 'no-idempotence'].includes(name));

test.each(APPLICATIONS)('chaos judges the KafkaJS application $name', (application) => {
  const program = `"${process.execPath}" "${APPLICATION}"`;
  const { status, err } = highwater(
    chaosArguments(application, { program, seed: 1, folder: dirname(temporaryPath('state')) }),
  );
  expect(err).toMatch(application.report);
  expect(status).toBe(application.name === 'correct' ? 0 : 1);
});

test('a command without a client fails only with --check', () => {
  const serve = (...flags: string[]) =>
    highwater(['serve', '--port', '0', '--no-open', '--chaos', '1', '--run', 'exit 0', ...flags]);
  expect(serve()).toMatchObject({ status: 0, err: expect.stringContaining('INCONCLUSIVE. Nothing was tested') });
  expect(serve('--check').status).toBe(1);
});
