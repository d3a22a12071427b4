import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { writeCommand } from '../../scenario/links/write-command.ts';
import type { Dictionary } from './en.ts';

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

export function machineName(servers: Servers, { stage }: Dictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : stage.broker(brokerId);
}
