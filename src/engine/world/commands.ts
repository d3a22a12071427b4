import { unreachable } from '../kernel/assert.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { MachineRank } from '../kernel/units.ts';
import type { LinkSettings, MachineCommand, MachineEvent, ProcessStatus } from '../machine/contract.ts';
import { defaultLink } from '../machine/network.ts';
import { type ProcessSpec, type ProcessState, consumerInProcess, startErrorOf } from '../machine/process-kinds.ts';
import type { Runner } from '../machine/runner.ts';
import {
  type Command,
  type LinkCommand,
  type ProcessCommand,
  hasTarget,
  type CommandFor,
  type ConsumerCommand,
} from './command.ts';
import { ADMIN_HOST, processOfClient } from './cluster.ts';
import { checkDiskCommand, diskCommandOf } from './disk-commands.ts';
import { checkAddition, checkRemoval, isRemoved, reuseMachine, programAt } from './client-machines.ts';
import { validateConsumerAlteration, consumerAlteration, shareConsumerObstacle } from './consumer-commands.ts';
import { checkProducerCommand, producerInputs } from './producer-commands.ts';
import { commandSequence, isCut, runnerOf, type IssuedCommand, type World } from './world-state.ts';
import { brokerHost, controllerHost } from '../metadata/hosts.ts';
import { checkExternalCommand, isExternal, externalInputOf } from './external-commands.ts';
import { addsClient } from './client-kinds.ts';
import { resolveFault } from './request-commands.ts';
import { retimingInputs } from './real-time-clients.ts';
import { replacementInputs } from './replace-disk.ts';
import { checkZoneCommand, isolationInputs, zoneInputs } from './zones.ts';
import { SHARE_GROUP_COMMANDS } from './group-commands.ts';
import { NEEDS_KAFKA_4 } from './validate-config.ts';
import { checkCrashLine, isDatabase } from './application-commands.ts';
import { checkNetworkCommand, networkInputs } from './network-commands.ts';

/** Returns why a command cannot be applied now, as a sentence, or null if it can. */
export function checkCommand(world: World, command: Command): string | null {
  if (hasTarget(command, 'external')) return checkExternalCommand(world, command);
  if ('machine' in command && isExternal(runnerOf(world, command.machine)))
    return `${command.machine} is a real client, so only its network links can be changed.`;
  if ('machine' in command && isDatabase(runnerOf(world, command.machine)))
    return `${command.machine} is a database outside Kafka, so only its network links can be changed.`;
  if (hasTarget(command, 'application')) return checkCrashLine(programAt(world, command.client), command);
  if (hasTarget(command, 'process')) return checkProcessCommand(world, command);
  if (hasTarget(command, 'network')) return checkNetworkCommand(world, command);
  if (hasTarget(command, 'zone')) return checkZoneCommand(world, command);
  if (hasTarget(command, 'disk')) return checkDiskCommand(world, command);
  if (hasTarget(command, 'link')) return checkLinkCommand(world, command);
  if (hasTarget(command, 'producer')) return checkProducerCommand(world, command);
  if (hasTarget(command, 'consumer')) return checkConsumerCommand(world, command);
  if (hasTarget(command, 'topology')) return checkTopologyCommand(world, command);
  if (hasTarget(command, 'request')) {
    const resolved = resolveFault(world, command);
    return typeof resolved === 'string' ? resolved : null;
  }
  if (command.type in SHARE_GROUP_COMMANDS && world.scenario.cluster.mode !== 'kraft') return NEEDS_KAFKA_4;
  if (
    command.type === 'alterClientQuotas' &&
    command.producerByteRate === undefined &&
    command.consumerByteRate === undefined
  )
    return 'Specify producerByteRate, consumerByteRate or both.';
  const isAboutConfigs = command.type === 'alterConfig' || command.type === 'describeConfigs';
  return isAboutConfigs &&
    [command.topic, command.broker, command.group].filter((name) => name !== undefined).length !== 1
    ? 'Specify one topic, broker or group.'
    : null;
}

/**
 * Returns why a command that the user has just entered is not applied, or null. Unlike a command in a script, it must
 * not leave a client with configs that stop it from starting, so that a form can show Kafka's error.
 */
export function checkEnteredCommand(world: World, command: Command): string | null {
  return checkCommand(world, command) ?? startErrorOf(programAfter(world, command))?.message ?? null;
}

/** Returns the client program that a valid command installs, or null if it installs none. */
function programAfter(world: World, command: Command): ProcessSpec | null {
  if (addsClient(command)) return processOfClient(world, command);
  const inputs =
    command.type === 'alterProducer'
      ? producerInputs(world, command, 0)
      : command.type === 'alterConsumer'
        ? consumerAlteration(world, command)
        : [];
  return inputs.find((input) => input.type === 'install')?.program ?? null;
}

function checkTopologyCommand(world: World, command: CommandFor<'topology'>): string | null {
  if (command.type === 'removeClient') return checkRemoval(world, command.client);
  if (command.type !== 'addBroker') return checkAddition(world, command);
  if (world.scenario.cluster.network !== undefined)
    return 'A new broker would have no listeners in this cluster’s container network. Add it to the scenario or the Compose file instead.';
  if (runnerOf(world, controllerHost(command.brokerId))?.environment.spec.process.kind === 'kraft')
    return `A controller has the node id ${command.brokerId}.`;
  return runnerOf(world, brokerHost(command.brokerId)) === undefined
    ? checkBrokerId(command.brokerId)
    : `Broker ${command.brokerId} already exists.`;
}

function checkConsumerCommand(world: World, command: ConsumerCommand): string | null {
  const kind = programAt(world, command.client)?.kind;
  if (kind === 'application') return `${command.client} is an application, so only its program calls its consumer.`;
  const obstacle = kind === 'shareConsumer' ? shareConsumerObstacle(command) : null;
  if (obstacle !== null) return obstacle;
  if (command.type === 'alterConsumer') return validateConsumerAlteration(world, command);
  const process = runningProcess(world, command.client);
  return process?.kind === 'shareConsumer' || consumerInProcess(process) !== null
    ? null
    : `There is no running consumer named ${command.client}.`;
}

function runningProcess(world: World, host: string): ProcessState | null {
  return runnerOf(world, host)?.state.process.state ?? null;
}

function checkBrokerId(brokerId: number): string | null {
  return Number.isInteger(brokerId) && brokerId >= 0 && brokerId <= 1000
    ? null
    : `A broker id must be an integer from 0 to 1000 (reserved.broker.max.id), got ${brokerId}.`;
}

function checkProcessCommand(world: World, command: ProcessCommand): string | null {
  const runner = runnerOf(world, command.machine);
  if (runner === undefined || isRemoved(runner)) return `There is no machine named ${command.machine}.`;
  const { status } = runner.state.process;
  const statusText = `${command.machine} ${describeStatus(runner, status)}`;
  switch (command.type) {
    case 'stopProcess':
      return status === 'running' || status === 'starting' ? null : `${statusText}: nothing to stop.`;
    case 'killProcess':
      return status === 'running' || status === 'starting' || status === 'paused'
        ? null
        : `${statusText}: nothing to kill.`;
    case 'pauseProcess':
      return status === 'running' ? null : `${statusText}: only a running process can be paused.`;
    case 'resumeProcess':
      return status === 'paused' ? null : `${statusText}: only a paused process can be resumed.`;
    case 'powerOff':
      return runner.state.power === 'on' ? null : `${command.machine} is already powered off.`;
    case 'start':
      return status === 'off' || status === 'exited' || status === 'killed'
        ? null
        : `${statusText}: only a stopped process can be started.`;
    default:
      return unreachable(command);
  }
}

function describeStatus(runner: Runner, status: ProcessStatus): string {
  if (runner.state.power === 'off') return 'is powered off';
  switch (status) {
    case 'off':
      return 'has not been started';
    case 'starting':
      return 'is starting';
    case 'running':
      return 'is running';
    case 'paused':
      return 'is paused';
    case 'exited':
      return 'has stopped';
    case 'killed':
      return 'was killed';
    default:
      return unreachable(status);
  }
}

function checkLinkCommand(world: World, command: LinkCommand): string | null {
  const from = runnerOf(world, command.from);
  const to = runnerOf(world, command.to);
  if (from === undefined || isRemoved(from)) return `There is no machine named ${command.from}.`;
  if (to === undefined || isRemoved(to)) return `There is no machine named ${command.to}.`;
  if (from === to) return `${command.from} has no network link to itself.`;
  if (command.type === 'slowLink') return command.latencyMs > 0 ? null : 'The latency must be greater than zero.';
  const oneWay = command.oneWay === true;
  const cutNow = isCut(from, to) && (oneWay || isCut(to, from));
  const healedNow = !isCut(from, to) && (oneWay || !isCut(to, from));
  if (command.type === 'cutLink' && cutNow) return `The link between ${command.from} and ${command.to} is already cut.`;
  if (command.type === 'healLink' && healedNow) return `The link between ${command.from} and ${command.to} is not cut.`;
  return null;
}

export interface MachineEventFor {
  readonly rank: MachineRank;
  readonly event: MachineEvent;
}

/** Translates an issued command into events for individual machines. */
export function machineEventsOf(world: World, issued: IssuedCommand): MachineEventFor[] {
  const events: MachineEventFor[] = [];
  const add = (rank: MachineRank, command: MachineCommand, part: number = events.length + 1): void => {
    const sequence = commandSequence(issued.id, part);
    events.push({
      rank,
      event: { atUs: issued.atUs, class: 0, source: -1, sequence, input: { type: 'command', command } },
    });
  };
  const { command } = issued;
  if (hasTarget(command, 'admin')) {
    add(rankOf(world, ADMIN_HOST), { type: 'client', command: { ...command, commandId: issued.id } });
    return events;
  }
  if (hasTarget(command, 'disk')) {
    const inputs =
      command.type === 'replaceDisk'
        ? replacementInputs(world, command.machine, issued.atUs)
        : [diskCommandOf(command)];
    for (const input of inputs) add(rankOf(world, command.machine), input);
    return events;
  }
  for (const one of retimingInputs(world, command)) add(one.rank, one.command);
  if (addsClient(command)) {
    for (const one of [...reuseMachine(world, command), ...isolationInputs(world, command.name)])
      add(one.rank, one.command);
    return events;
  }
  switch (command.type) {
    case 'siteReload': {
      const simulated = world.runners.filter((runner) => !isExternal(runner) && !isDatabase(runner));
      for (const runner of simulated)
        add(runner.environment.spec.rank, powerOffForReload(runner, command.flushSequences));
      for (const runner of simulated) if (!runner.state.isRetired) add(runner.environment.spec.rank, { type: 'start' });
      break;
    }
    case 'stopProcess':
      add(rankOf(world, command.machine), { type: 'terminate' });
      break;
    case 'killProcess':
      add(rankOf(world, command.machine), { type: 'kill' });
      break;
    case 'pauseProcess':
      add(rankOf(world, command.machine), { type: 'pause' });
      break;
    case 'resumeProcess':
      add(rankOf(world, command.machine), { type: 'resume' });
      break;
    case 'powerOff':
      add(rankOf(world, command.machine), { type: 'powerOff', exactDevice: null, torn: command.tornPages === true });
      break;
    case 'start':
      add(rankOf(world, command.machine), { type: 'start' });
      break;
    case 'cutLink':
    case 'healLink':
      for (const [from, to] of directions(world, command))
        add(from, { type: 'setLink', to, cut: command.type === 'cutLink', settings: null });
      break;
    case 'slowLink':
      for (const [from, to] of directions(world, command))
        add(from, { type: 'setLink', to, cut: null, settings: linkSettings(world, command, { from, to }) });
      break;
    case 'injectFault': {
      const resolved = resolveFault(world, command);
      // A command that another engine version stored may no longer apply.
      if (typeof resolved !== 'string') add(resolved.rank, { type: 'injectFault', fault: resolved.fault });
      break;
    }
    case 'addBroker':
    case 'addExternalClient':
      for (const one of isolationInputs(
        world,
        command.type === 'addBroker' ? brokerHost(command.brokerId) : command.name,
      ))
        add(one.rank, one.command);
      break;
    case 'zone':
      // A command has fewer sequence numbers than a large cluster has links, so each machine counts by itself.
      for (const one of zoneInputs(world, command))
        add(one.rank, one.command, one.command.type === 'setLink' ? one.command.to + 1 : 1);
      break;
    case 'configureNetwork':
      for (const one of networkInputs(world, command)) add(one.rank, one.command);
      break;
    case 'stepClock':
      for (const rank of world.runners.keys()) add(rank, command, 1);
      break;
    case 'externalConnect':
    case 'externalSend':
    case 'externalClose':
      add(rankOf(world, command.client), { type: 'client', command: externalInputOf(command) });
      break;
    case 'crashAtLine':
      add(rankOf(world, command.client), { type: 'crashAtLine', line: command.line });
      break;
    case 'removeClient':
      add(rankOf(world, command.client), { type: 'retire' });
      break;
    case 'alterProducer':
    case 'beginTransaction':
    case 'commitTransaction':
    case 'abortTransaction':
    case 'sendOffsetsToTransaction':
      for (const each of producerInputs(world, command, issued.id)) add(rankOf(world, command.client), each);
      break;
    case 'alterConsumer':
      for (const one of consumerAlteration(world, command)) add(rankOf(world, command.client), one);
      break;
    case 'produce':
    case 'pauseConsumer':
    case 'resumeConsumer':
    case 'seek':
      add(rankOf(world, command.client), { type: 'client', command: { ...command, commandId: issued.id } });
      break;
    default:
      return unreachable(command);
  }
  return events;
}

/** Keeps the device at the named flush. A flush that it does not have, as in a run of another engine version, is ignored. */
function powerOffForReload(
  { environment, state }: Runner,
  flushSequences: Readonly<Record<string, number>>,
): MachineCommand {
  const named = flushSequences[environment.spec.host];
  const version = state.disk.recentDevices.find(({ flushSequence }) => flushSequence === named);
  return { type: 'powerOff', torn: false, exactDevice: version?.flushSequence ?? state.disk.flushSequence };
}

function rankOf(world: World, host: string): MachineRank {
  return mapGet(world.topology.ranks, host) ?? 0;
}

function directions(world: World, command: LinkCommand): [MachineRank, MachineRank][] {
  const from = rankOf(world, command.from);
  const to = rankOf(world, command.to);
  const oneWay = command.type !== 'slowLink' && command.oneWay === true;
  return oneWay
    ? [[from, to]]
    : [
        [from, to],
        [to, from],
      ];
}

function linkSettings(
  world: World,
  command: Extract<LinkCommand, { type: 'slowLink' }>,
  ends: { from: MachineRank; to: MachineRank },
): LinkSettings {
  const known = defaultLink(world.topology, ends.from, ends.to);
  return {
    latencyUs: Math.max(1, Math.floor(command.latencyMs * 1000)),
    jitterUs: command.jitterMs === undefined ? known.jitterUs : Math.floor(command.jitterMs * 1000),
    lossPerMillion: command.lossPercent === undefined ? known.lossPerMillion : Math.floor(command.lossPercent * 10_000),
    bytesPerSecond: command.bytesPerSecond ?? known.bytesPerSecond,
  };
}
