import { expect, onTestFinished, test, vi } from 'vitest';
import { runCli } from '../../cli/cli.ts';
import { highwater } from '../built-command.ts';
import additions from './cb820da6/additions.json';
import { cli, missingPaths, pathOf } from './releases.ts';

/** The command lines and HTTP requests that release cb820da6 added. */

test.each(additions.calls)(
  'highwater $line works as it did',
  ({ line, status = 0, prints, names, keys, has, failures }) => {
    const args = line.split(' ').map((arg) => (/\.(jsonl?|txt)$/.test(arg) ? pathOf(`cb820da6/${arg}`) : arg));
    const { status: actual, out, err } = highwater(args);
    expect(actual, err).toBe(status);
    expect(out).toMatch(new RegExp(prints ?? ''));
    for (const name of names ?? []) expect(out).toContain(name);
    if (keys === undefined) return;
    expect(missingPaths(out, keys)).toEqual([]);
    expect(JSON.parse(out)).toMatchObject({ ...has, failures });
  },
);

test('serve passes the released variables to its command', () => {
  const script = `node -p "Object.keys(process.env).join()"`;
  const { out } = highwater(['serve', '--port', '0', '--no-open', '--run', script]);
  expect(out.split(/[\n,]/)).toEqual(expect.arrayContaining(additions.serve.environment));
});

type Step = (typeof additions.serve.steps)[number];
type Caller = (step: Step, url: string, token: string) => Promise<{ fails: boolean; text: string; result: unknown }>;

const overHttp: Caller = async ({ method, fields }, url, token) => {
  const response = await fetch(`${url}/api/${method}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}` },
    body: JSON.stringify(fields),
  });
  const text = await response.text();
  return { fails: !response.ok, text, result: (JSON.parse(text) as { result: unknown }).result };
};

const withCtl: Caller = async ({ ctl }, url, token) => {
  vi.stubEnv('HIGHWATER_URL', url).stubEnv('HIGHWATER_TOKEN', token);
  const { status, output } = await cli('ctl', ...ctl.split(' '));
  return { fails: status !== 0, text: output, result: output === '' ? null : JSON.parse(output) };
};

test.each([
  ['over HTTP', overHttp],
  ['with ctl', withCtl],
])(
  'every method of a served cluster works %s',
  async (_, call) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const { line, startLine, steps } = additions.serve;
    let exited: Promise<number> | undefined;
    const printed = await new Promise<string>((out) => {
      exited = runCli(`serve ${line} --json --port 0`.split(' '), { out, err: () => undefined });
    });
    expect(missingPaths(printed, startLine)).toEqual([]);
    const { url, token } = JSON.parse(printed) as { url: string; token: string };
    for (const step of steps) {
      const { fails, text, result } = await call(step, url, token);
      expect.soft(fails, `${step.ctl}: ${text}`).toBe(step.fails ?? false);
      expect.soft(text, step.ctl).toContain(step.prints ?? '');
      if (step.result !== undefined) expect.soft(result, step.ctl).toEqual(partOf(step.result));
    }
    expect(await exited).toBe(0);
  },
  120_000,
);

/** Returns a matcher for a part of a result. An object can name an array's items by index, and `$number` is any number. */
function partOf(expected: unknown): unknown {
  if (expected === '$number') return expect.any(Number);
  if (Array.isArray(expected)) return expected.map(partOf);
  if (typeof expected !== 'object' || expected === null) return expected;
  return expect.objectContaining(
    Object.fromEntries(Object.entries(expected).map(([key, part]) => [key, partOf(part)])),
  );
}
