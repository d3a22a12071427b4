import type { Command } from '../../engine/world/command.ts';
import type { Difference, Leadership } from '../../projection/compare/differences.ts';
import { idList } from '../../projection/narration/format.ts';
import type { Branch } from '../../runtime/api/time.ts';
import { writeCommand } from '../../scenario/links/write-command.ts';
import type { Dictionary } from '../i18n/en.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

/** Returns the name that the user gave a branch, or else one based on its first command. */
export function branchName(servers: Servers, strings: Dictionary, { name, parent, firstCommand }: Branch): string {
  if (name !== '') return name;
  if (parent === null) return strings.time.trunk;
  return firstCommand === null
    ? strings.time.whatIfNothing
    : strings.time.whatIf(commandText(servers, strings, firstCommand));
}

/** Describes a command briefly. Commands without a translation use the link syntax. */
export function commandText(servers: Servers, strings: Dictionary, command: Command): string {
  const { did } = strings.time;
  switch (command.type) {
    case 'killProcess':
    case 'stopProcess':
    case 'pauseProcess':
    case 'resumeProcess':
    case 'powerOff':
    case 'replaceDisk':
    case 'start':
      return did[command.type](machineName(servers, strings, command.machine));
    case 'cutLink':
      return did.cutLink(machineName(servers, strings, command.from), machineName(servers, strings, command.to));
    case 'zone':
      return strings.zones.command[command.action](command.rack);
    case 'siteReload':
      return did.siteReload;
    default:
      return writeCommand(command) ?? command.type;
  }
}

function machineName(servers: Servers, { stage }: Dictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : stage.broker(brokerId);
}

/** Describes one difference between two branches. */
export function differenceText(servers: Servers, strings: Dictionary, one: Difference): string {
  const { time, stage } = strings;
  const broker = (id: number | null): string => (id === null || id < 0 ? time.nobody : stage.broker(id));
  const led = ({ leader, leaderEpoch }: Leadership): string =>
    leader === null || leader < 0 ? time.nobody : time.led(stage.broker(leader), leaderEpoch);
  switch (one.type) {
    case 'process': {
      const [here, there] = [one.here, one.there].map((process) =>
        process === null ? time.absent : stage.processes[process],
      );
      return time.difference.process(machineName(servers, strings, one.host), here ?? '', there ?? '');
    }
    case 'controller':
      return time.difference.controller(broker(one.here), broker(one.there));
    case 'leader':
      return time.difference.leader(one.key, led(one.here), led(one.there));
    case 'isr':
      return time.difference.isr(one.key, idList(one.here, time.nobody), idList(one.there, time.nobody));
    case 'highWatermark':
      return time.difference.highWatermark(one.key, String(one.here), String(one.there));
    case 'lost':
      return time.difference.lost(one.key, String(one.fromOffset), one.where);
  }
}
