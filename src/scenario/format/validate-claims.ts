import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { controllersOf, controlPlaneHosts } from '../../engine/world/control-plane-spec.ts';
import { addsClient, clientsOf } from '../../engine/world/client-kinds.ts';
import { hardwareOf } from '../../engine/world/hardware.ts';

type ValidationResult = { readonly path: string; readonly reason: string } | null;

/** The names that can exist in a run of the scenario. */
interface KnownNames {
  readonly untilMs: number;
  readonly topics: ReadonlySet<string>;
  readonly brokers: ReadonlySet<number>;
  /** The node ids that a claim about the controller can name. */
  readonly controllers: ReadonlySet<number>;
  readonly machines: ReadonlySet<string>;
  readonly clients: ReadonlySet<string>;
}

/**
 * Returns an error for a claim that is unreachable or vacuous, because its time is outside the run or it uses an
 * unknown name.
 */
export function validateClaims(scenario: Scenario): ValidationResult {
  const known = knownOf(scenario);
  for (const [i, claim] of scenario.claims.entries()) {
    const error =
      validateTime(known, claim) ?? validateClaimNames(known, claim) ?? validateBottleneck(scenario, known, claim);
    if (error !== null) return { path: `claims[${i}].${error.path}`, reason: error.reason };
  }
  return null;
}

function knownOf(scenario: Scenario): KnownNames {
  const { cluster } = scenario;
  const topics = new Set(cluster.topics.map((one) => one.topic));
  const brokers = new Set(cluster.brokers.map((one) => one.brokerId));
  const clients = new Set(['admin', ...clientsOf(cluster).map((one) => one.name)]);
  for (const { command } of scenario.commands) {
    if (command.type === 'createTopic') topics.add(command.topic);
    if (command.type === 'addBroker') brokers.add(command.brokerId);
    if (addsClient(command)) clients.add(command.name);
  }
  const servers = controlPlaneHosts(cluster);
  return {
    untilMs: scenario.untilMs,
    topics,
    brokers,
    controllers: new Set([...brokers, ...controllersOf(cluster).map(({ nodeId }) => nodeId)]),
    clients,
    machines: new Set([...clients, ...servers, ...[...brokers].map((id) => brokerHost(id))]),
  };
}

function validateTime(known: KnownNames, claim: Claim): ValidationResult {
  if (claim.atMs > known.untilMs)
    return { path: 'atMs', reason: `is ${claim.atMs}, but the scenario ends at ${known.untilMs}` };
  if ('sinceMs' in claim && claim.sinceMs !== undefined && claim.sinceMs >= claim.atMs)
    return { path: 'sinceMs', reason: `must be less than atMs (${claim.atMs})` };
  return claim.type === 'highWatermarkUnchanged' && claim.fromMs >= claim.atMs
    ? { path: 'fromMs', reason: `must be less than atMs (${claim.atMs})` }
    : null;
}

function validateBottleneck({ cluster }: Scenario, known: KnownNames, claim: Claim): ValidationResult {
  if (claim.type !== 'bottleneck') return null;
  if (hardwareOf(cluster) === null) return { path: 'type', reason: 'needs a cluster with "hardware"' };
  const unknown = claim.machines?.find((machine) => !known.machines.has(machine));
  return unknown === undefined
    ? null
    : { path: 'machines', reason: `there is no machine named ${JSON.stringify(unknown)}` };
}

function validateClaimNames(known: KnownNames, claim: Claim): ValidationResult {
  const fields = claim as {
    readonly topic?: string;
    readonly brokerId?: number;
    readonly client?: string;
    readonly machine?: string;
  };
  const isAboutController = claim.type === 'controller' || claim.type === 'activeControllers';
  return (
    validateNames(isAboutController ? { ...known, brokers: known.controllers } : known, fields, '') ??
    patternsOf(claim)
      .map(({ path, where }) => validateNames(known, where, path))
      .find((error) => error !== null) ??
    null
  );
}

function patternsOf(claim: Claim): { path: string; where: Readonly<Record<string, unknown>> }[] {
  if (claim.type === 'traceCount') return [{ path: 'where.', where: claim.where ?? {} }];
  return claim.type === 'inOrder'
    ? claim.events.map((one, i) => ({ path: `events[${i}].where.`, where: one.where ?? {} }))
    : [];
}

function validateNames(
  known: KnownNames,
  fields: {
    readonly topic?: unknown;
    readonly brokerId?: unknown;
    readonly client?: unknown;
    readonly machine?: unknown;
    readonly host?: unknown;
  },
  path: string,
): ValidationResult {
  const { topic, brokerId, client, machine, host } = fields;
  if (typeof topic === 'string' && !known.topics.has(topic))
    return { path: `${path}topic`, reason: `the scenario does not create a topic named ${JSON.stringify(topic)}` };
  if (typeof brokerId === 'number' && brokerId >= 0 && !known.brokers.has(brokerId))
    return { path: `${path}brokerId`, reason: `there is no broker ${brokerId}` };
  if (typeof client === 'string' && !known.clients.has(client))
    return { path: `${path}client`, reason: `there is no client named ${JSON.stringify(client)}` };
  for (const [name, value] of Object.entries({ machine, host }))
    if (typeof value === 'string' && !known.machines.has(value))
      return { path: `${path}${name}`, reason: `there is no machine named ${JSON.stringify(value)}` };
  return null;
}
