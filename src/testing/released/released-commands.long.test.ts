import { expect, onTestFinished, test, vi } from 'vitest';
import { runCli } from '../../cli/cli.ts';
import { highwater } from '../built-command.ts';
import additions from './cb820da6/additions.json';
import laterAdditions from './f7a3ddf0/additions.json';
import { argumentsOf, cli, missingPaths } from './releases.ts';

/** The command lines and HTTP requests that the releases from cb820da6 on added. */

interface Call {
  line: string;
  input?: string;
  status?: number;
  prints?: string;
  names?: string[];
  keys?: string[];
  has?: object;
  failures?: object[];
}

interface Step {
  ctl: string;
  method: string;
  fields: object;
  fails?: boolean;
  prints?: string;
  result?: unknown;
}

const ADDITIONS: { release: string; calls: Call[]; serve: { line: string; startLine: string[]; steps: Step[] } }[] = [
  additions,
  laterAdditions,
];

test.each(ADDITIONS.flatMap(({ release, calls }) => calls.map((call) => ({ release, ...call }))))(
  'highwater $line works as it did in $release',
  ({ release, line, input, status = 0, prints, names, keys, has, failures }) => {
    const { status: actual, out, err } = highwater(argumentsOf(release, line), input);
    expect(actual, err).toBe(status);
    expect(out).toMatch(new RegExp(prints ?? ''));
    for (const name of names ?? []) expect(out).toContain(name);
    if (keys === undefined) return;
    expect(missingPaths(out, keys)).toEqual([]);
    // A sample may list only the first rows of a drill.
    const report = JSON.parse(out) as { failures: object[] };
    expect({ ...report, failures: report.failures.slice(0, failures?.length) }).toMatchObject({ ...has, failures });
  },
);

test('serve passes the released variables to its command', () => {
  const script = `node -p "Object.keys(process.env).join()"`;
  const { out } = highwater(['serve', '--port', '0', '--no-open', '--run', script]);
  expect(out.split(/[\n,]/)).toEqual(expect.arrayContaining(additions.serve.environment));
});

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

test.each(
  ADDITIONS.flatMap(({ release, serve }) => [
    [release, 'over HTTP', overHttp, serve] as const,
    [release, 'with ctl', withCtl, serve] as const,
  ]),
)(
  'every method that %s added to a served cluster works %s',
  async (_release, _way, call, { line, startLine, steps }) => {
    onTestFinished(() => void vi.unstubAllEnvs());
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
