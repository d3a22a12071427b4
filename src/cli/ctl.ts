import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';
import { InvalidArgumentError, type Command } from 'commander';
import * as v from 'valibot';
import { printable, UsageError, type Io } from '../kafka-tools/output.ts';
import { isObject } from '../scenario/format/schema.ts';
import { API_PATH, fieldsOf, METHOD_NAMES, METHODS, type MethodName } from '../serve/run/methods.ts';
import { describeJsonSyntaxError } from '../scenario/format/json-syntax-error.ts';

type Field = v.ObjectEntries[string];

const HELP = `
HIGHWATER_URL and HIGHWATER_TOKEN name the cluster; 'highwater serve' prints them, or sets them for --run.
A server is a node id or a host name such as zk1. The end of a link can also be '{"clientId":"shop"}'.
Configs, conditions and results are JSON.`;

/** Declares `highwater ctl`, with a command for each method of a cluster. */
export function addCtl(program: Command, io: Io, finish: (status: number) => void): Command {
  const ctl = program
    .command('ctl')
    .description('inject faults into a served cluster, and inspect it')
    .addHelpText('afterAll', HELP);
  for (const name of METHOD_NAMES) {
    const command = ctl.command(kebabCase(name)).description(METHODS[name].summary);
    const required: string[] = [];
    for (const [key, field] of Object.entries(fieldsOf(METHODS[name]))) {
      const parse = (text: string): unknown => parseValue(field, text);
      if (!v.is(v.object({ field }), {})) {
        required.push(key);
        command.argument(`<${kebabCase(key)}>`, '', parse);
      } else if (v.is(field, true)) command.option(`--${kebabCase(key)}`);
      else command.option(`--${kebabCase(key)} <value>`, '', parse);
    }
    command.action(async () => {
      const positional = Object.fromEntries(
        required.map((key, i): [string, unknown] => [key, command.processedArgs[i]]),
      );
      finish(await call(name, { ...positional, ...command.opts() }, io));
    });
  }
  return ctl;
}

function kebabCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Reads a word as a number or an object where the field takes one, so that a topic can still be named `7`. */
function parseValue(field: Field, text: string): unknown {
  let value: unknown = /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text;
  try {
    if (text.startsWith('{')) value = JSON.parse(text);
  } catch {
    if (!v.is(field, text)) throw new InvalidArgumentError(`Expected JSON: ${describeJsonSyntaxError(text)}`);
  }
  const { issues } = v.safeParse(field, value);
  if (issues === undefined) return value;
  if (v.is(field, text)) return text;
  throw new InvalidArgumentError(issues[0].message);
}

/** Calls a method over HTTP, prints its result or error, and returns the exit status. */
async function call(name: MethodName, fields: object, io: Io): Promise<number> {
  const { HIGHWATER_URL: url, HIGHWATER_TOKEN: token } = process.env;
  if (!url || !token)
    throw new UsageError(
      "set HIGHWATER_URL and HIGHWATER_TOKEN as 'highwater serve' prints them, or use 'highwater serve --run'",
    );
  // The variable may hold the token by mistake, or the page's address, which contains it.
  const origin = URL.canParse(url) ? new URL(url).origin : 'not a URL';
  let reply: unknown;
  try {
    // `fetch` would give up after five minutes, whatever the timeout of the call.
    const sent = request(new URL(API_PATH + name, url), {
      method: 'POST',
      agent: false,
      headers: { Authorization: `Bearer ${token}` },
    });
    const [response] = (await once(sent.end(JSON.stringify(fields)), 'response')) as [IncomingMessage];
    reply = await json(response);
  } catch (error) {
    reply = { error: `no cluster responds at HIGHWATER_URL (${origin}): ${(error as Error).message}` };
  }
  const { result, error } = isObject(reply) ? reply : {};
  if (result === undefined)
    io.err(`highwater: ${printable(typeof error === 'string' ? error : `${origin} is not a served cluster`)}`);
  else if (result !== null) io.out(JSON.stringify(result, null, 2));
  return result === undefined ? 1 : 0;
}
