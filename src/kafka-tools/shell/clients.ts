import { findConfig } from '../../engine/configs/config-tables.ts';
import type { Command } from '../../engine/world/command.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import type { ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import { advance, issue, ShellError, type Process } from './process.ts';
import { ToolError } from '../commands/tool.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';
import { logTime, recordChange, request, waitForPropagation } from './admin-tools.ts';
import { readFile } from './files.ts';
import { parseProperties } from '../commands/properties.ts';

type Addition = Extract<Command, { type: 'addProducer' | 'addConsumer' | 'addShareConsumer' }>;

function findClient({ host }: Process, name: string): ProducerView | ConsumerView | undefined {
  const { producers, consumers } = host.view();
  return [...producers, ...consumers].find((client) => client.host === name);
}

/**
 * Adds a client to the cluster for as long as `work` runs, then closes it. The client is named after `addition.name`,
 * with a number if that name is taken.
 */
export async function withClient<Result>(
  process: Process,
  addition: Addition,
  work: (name: string) => Promise<Result>,
): Promise<Result> {
  const { clientNames, host, signal } = process;
  let { name } = addition;
  for (let number = 2; clientNames.has(name) || findClient(process, name) !== undefined; number++)
    name = `${addition.name}-${number}`;
  clientNames.add(name);
  try {
    await issue(process, { ...addition, name });
    try {
      while ((findClient(process, name)?.process ?? 'off') === 'off' || isStarting(process, name))
        await advance(process);
      if (process.name.startsWith('kafka-')) warnOfUnknownTopic(process, name, addition.config.topic);
      await createOnFirstUse(process, addition.config);
      return await work(name);
    } finally {
      if (addition.type === 'addProducer') process.lastWrite.atUs = host.nowUs();
      // The removal is rejected if the user has already removed the client.
      const removal = await host.issue({ type: 'removeClient', client: name });
      // The next command must find the offsets committed and the group empty. Ctrl-C returns to the prompt at once.
      const stop = host.isInteractive ? signal : new AbortController().signal;
      if (removal.ok) while (findClient(process, name) !== undefined && !stop.aborted) await host.advance(stop);
    }
  } finally {
    clientNames.delete(name);
  }
}

/** Runs `withClient` with slow motion lifted, because figures that were measured in slow motion would mislead. */
export async function withMeasuringClient<Result>(
  process: Process,
  addition: Extract<Addition, { type: 'addProducer' | 'addConsumer' }>,
  work: (name: string) => Promise<Result>,
): Promise<Result> {
  await waitForPropagation(process);
  return withClient(process, { ...addition, realTime: true }, work);
}

/** Returns Kafka's defaults for the configs that the run's timing changes, such as `request.timeout.ms`. */
export function kafkaDefaults(library: 'producer' | 'consumer', { host }: Process): Record<string, string> {
  const { timing, mode } = host.view().run;
  const changed = Object.keys(timingProfile(timing)[`${library}Configs`]);
  return Object.fromEntries(
    changed.map((name) => [name, findConfig(library, name, releaseOfMode(mode))?.defaultText ?? '']),
  );
}

/** Prints the warning of Kafka's clients, without which a misspelled topic would look like an empty one. */
function warnOfUnknownTopic(process: Process, client: string, topic: string): void {
  if (process.host.view().topics.some((row) => row.topic === topic)) return;
  process.err(
    `[${logTime(process.host)}] WARN [clientId=${client}] The metadata response from the cluster reported a recoverable issue : {${topic}=UNKNOWN_TOPIC_OR_PARTITION} (org.apache.kafka.clients.NetworkClient)`,
  );
}

/**
 * Creates a missing topic of the default cluster with the brokers' defaults. `Simplified:` Kafka's brokers do this, but
 * those of the default cluster must not, or its own clients would create `orders` with one replica.
 */
async function createOnFirstUse(process: Process, { topic, configs }: Addition['config']): Promise<void> {
  const { run, topics } = process.host.view();
  if (run.scenario !== 'default-cluster' || configs['allow.auto.create.topics'] === 'false') return;
  if (topic.startsWith('__') || topics.some((row) => row.topic === topic)) return;
  const command = { type: 'createTopic', topic } as const;
  // After a failure the client reports the missing topic itself.
  if ((await request(process, command)).ok) recordChange(process, command);
}

function isStarting(process: Process, name: string): boolean {
  return findClient(process, name)?.process === 'starting';
}

/** Throws if a command's client was killed, stopped or removed by something else. */
export function requireAlive(process: Process, name: string): void {
  const state = findClient(process, name)?.process;
  if (state !== 'running' && state !== 'paused' && state !== 'stopping')
    throw new ShellError(`${process.name}: ${name} is no longer running`);
}

/** Returns the `name=value` pairs of the files and then of the inline options with these names. */
export function propertiesOf(
  options: ToolOptions,
  process: Process,
  names: { readonly files: readonly string[]; readonly inline: readonly string[] },
): Record<string, string> {
  const lines = names.files
    .flatMap((name) => options.all(name))
    .flatMap((path) => Object.entries(parseProperties(readFile(process, path))))
    .map((entry) => entry.join('='));
  return Object.fromEntries(
    [...lines, ...names.inline.flatMap((name) => options.all(name))].map((text) => {
      const at = text.indexOf('=');
      if (at < 1) throw new UsageError(`Invalid command line properties: ${text}`);
      return [text.slice(0, at), text.slice(at + 1)];
    }),
  );
}

/** Returns the configs without the address of the cluster, which a simulated client already has. */
export function withoutAddress(configs: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(configs).filter(([name]) => name !== 'bootstrap.servers'));
}

/** Throws for a property that is not in the list. Kafka's string serializer and deserializer are accepted. */
export function requireSupported(properties: Readonly<Record<string, string>>, supported: readonly string[]): void {
  for (const [name, value] of Object.entries(properties))
    if (!supported.includes(name) && !/serializer=.*\.String(Des|S)erializer$/.test(`${name}=${value}`))
      throw new UsageError(`Highwater does not support the property ${name}. Supported: ${supported.join(', ')}.`);
}

/** Formats a client's error, which is either an exception's name or an error code such as `NOT_ENOUGH_REPLICAS`. */
export function exceptionText({ error, message }: { readonly error: string; readonly message: string }): string {
  return new ToolError(/^[A-Z_]+$/.test(error) ? exceptionName(error as ErrorName) : error, message).text;
}
