import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { Command } from 'commander';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fieldsOf, METHOD_NAMES, METHODS } from '../serve/run/methods.ts';
import { runCli } from './cli.ts';
import { addCtl } from './ctl.ts';

/** Runs a command line, and returns its exit status followed by its output. */
async function cli(line: string): Promise<string> {
  const lines: string[] = [];
  const print = (printed: string): void => void lines.push(printed);
  return [await runCli(line.split(' '), { out: print, err: print }), ...lines].join(' ');
}

/** Runs `serve` until the test ends, and points `ctl` at it. */
async function serve(options: string): Promise<{ url: string; token: string }> {
  let status: Promise<number>;
  const line = await new Promise<string>((out) => {
    status = runCli(`serve --json --port 0 ${options}`.split(' '), { out, err: () => undefined });
  });
  const started = JSON.parse(line) as { url: string; token: string };
  vi.stubEnv('HIGHWATER_URL', started.url).stubEnv('HIGHWATER_TOKEN', started.token);
  onTestFinished(async () => {
    const stopped = await cli('ctl stop');
    vi.unstubAllEnvs();
    expect([stopped, await status]).toEqual(['0', 0]);
  });
  return started;
}

test('ctl kills a leader of the cluster that the options of serve describe', async () => {
  await serve('--controllers 3 --topic orders:2:3 --topic 7 --config num.partitions=4');
  expect(await cli('ctl leader-of 7 3')).toMatch(/^0 [123]$/);
  const leader = (await cli('ctl leader-of orders 1')).slice(2);
  for (const line of [
    `kill ${leader}`,
    'cut-link {"clientId":"shop"} c103 --one-way',
    'inject-fault Fetch delayRequest --delay-ms 5',
  ])
    expect(await cli(`ctl ${line}`)).toBe('0');
  expect(await cli('ctl wait-for {"topics":[{"partitions":[{"isr":{"length":2}}]}]}')).toContain('"killed"');
  expect(await cli('ctl leader-of orders 1')).toMatch(new RegExp(`^0 [^${leader}]$`));
  expect(await cli('ctl faults')).toMatch(/^0 .*"Fetch".*"fired": 0/s);
  expect(await cli('ctl kill 9')).toMatch(/^1 highwater: There is no server 9/);
  expect(await cli('ctl leader-of orders first')).toMatch(/^2 .*'partition'/);
  expect(await cli('ctl wait-for {"topics":[]} --timeout-ms 50')).toMatch(/^1 .*Timed out/);
  expect(await cli('ctl wait-for {"groups":[]}')).toMatch(/^0 /);
  expect(await cli('ctl wait-for {"topic":[]}')).toMatch(/^1 .*unknown field topic/);
  expect(await cli('ctl wait-for {"controller":1} --timeout-ms 1')).toMatch(/^1 .*Timed out.*"controller":1/);
});

test('the HTTP API checks the token, Origin, Host, size and fields of a request', async () => {
  const { url, token } = await serve('--brokers 1 --topic orders');
  const valid = '{"topic":"orders","partition":0}';
  const call = async (body: string, headers = {}, options = {}): Promise<string> => {
    const sent = request(`${url}/api/leaderOf`, {
      method: 'POST',
      agent: false,
      headers: { authorization: `Bearer ${token}`, ...headers },
      ...options,
    });
    const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
    return `${response.statusCode} ${await text(response)}`;
  };
  expect(await call(valid)).toBe('200 {"result":1}\n');
  expect(await call(valid, { connection: 'Upgrade', upgrade: 'h2c' })).toBe('200 {"result":1}\n');
  expect(await call(valid, { authorization: 'Bearer wrong' })).toMatch(/^401 .*token/);
  expect(await call(valid, { origin: 'http://other.test' })).toMatch(/^403 .*Origin/);
  expect(await call(valid, { host: 'other.test' })).toMatch(/^403 .*Host/);
  expect(await call(valid, {}, { path: '/api/constructor' })).toMatch(/^404 .*leaderOf/);
  expect(await call('', {}, { method: 'GET' })).toMatch(/^405 .*POST/);
  expect(await call(valid.padEnd(70_000))).toMatch(/^413 .*65536/);
  expect(await call('{"a":sesame}')).toMatch(/^400 (?!.*sesame).*column 6/);
  expect(await call('{')).toMatch(/^400 .*not valid JSON/);
  expect(await call('{"topic":"orders"}')).toMatch(/^400 .*partition/);
  expect(await call('{"topic":"orders","partition":0,"timeout":1}')).toMatch(/^400 .*timeout/);
});

test.each([
  ['--sasl-user sesame', '2 highwater: expected --sasl-user NAME:PASSWORD. See --help for usage.'],
  ['--tls-key broker.key', 'must be given together'],
  ['--check --run true', '--check needs --chaos'],
  ['--chaos-restarts 1', '--chaos-restarts needs --chaos'],
  ['--chaos 1', '--chaos needs --run'],
  ['--topic orders:many', 'Expected a topic'],
  ['--controllers 2', 'controllers: '],
])('serve rejects %s', async (options, message) => {
  expect(await cli(`serve --port 0 ${options}`)).toContain(message);
});

test('docs/test/control.md lists the methods (npm run update rewrites it)', async () => {
  const { commands } = addCtl(new Command(), { out: () => undefined, err: () => undefined }, () => undefined);
  const rows = METHOD_NAMES.map((name, i) => {
    const command = commands[i] as Command;
    const fields = Object.keys(fieldsOf(METHODS[name])).map(
      (field, at) => `\`${field}${at < command.registeredArguments.length ? '' : '?'}\``,
    );
    return `| \`${name}\` | \`${command.name()}\` | ${fields.join(', ')} | ${METHODS[name].summary} |\n`;
  });
  const path = '../../docs/test/control.md';
  const page = readFileSync(new URL(path, import.meta.url), 'utf8');
  await expect(page.replace(/(?<=\| Method \|.*\n.*\n)(\|.*\n)*/, rows.join(''))).toMatchFileSnapshot(path);
});
