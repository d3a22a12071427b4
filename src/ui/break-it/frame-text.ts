import type { BreakItStrings } from '../i18n/break-it-en.ts';
import { type Servers, brokerIdOf } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { controllerIdOf } from '../../projection/narration/format.ts';
import { commandText } from '../../scenario/links/write-command.ts';
import type { FrameEvent, Frame } from '../../app/break-it/storyboard.ts';
import type { LogViolation } from '../../scenario/claims/guarantees.ts';

/** Returns the title of a command in a storyboard. A command without a translation uses the link syntax. */
export function commandTitle(strings: BreakItStrings, servers: Servers, command: Command): string {
  const { commands } = strings;
  const name = (host: string): string => {
    const [brokerId, controllerId] = [brokerIdOf(servers, host), controllerIdOf(servers, host)];
    return brokerId !== null
      ? strings.broker(brokerId)
      : controllerId === null
        ? host
        : strings.controller(controllerId);
  };
  if ('machine' in command) return commands[command.type](name(command.machine));
  if ('from' in command)
    return commands[command.type](
      `${name(command.from)} ${'oneWay' in command && command.oneWay ? '→' : '–'} ${name(command.to)}`,
    );
  if (command.type === 'zone') return commands.zone[command.action](command.rack);
  if (command.type === 'produce') return commands.produce(valueText(command.value));
  return command.type === 'siteReload' ? commands.siteReload : commandText(command);
}

/** Says what happens to the partition during a frame. */
export function frameCaption(
  strings: BreakItStrings,
  { earlier, events, commands }: Frame,
  violation: LogViolation,
): string {
  const textOf = (list: readonly FrameEvent[]): string =>
    list.map((event) => eventText(strings, event, violation)).join(' ');
  const uneventful = commands.some(({ type }) => type === 'produce') ? strings.events.sent : strings.events.none;
  const caption = events.length > 0 ? textOf(events) : uneventful;
  return earlier.length > 0 ? strings.events.beforeAndAfter(textOf(earlier), caption) : caption;
}

function eventText({ events }: BreakItStrings, event: FrameEvent, violation: LogViolation): string {
  switch (event.type) {
    case 'appended':
    case 'appendedByOldLeader': {
      const { offset, value, otherValue = value } = violation;
      return events[event.type](event.brokerId, valueText(event.offset === offset ? value : otherValue), event.offset);
    }
    case 'replicated':
    case 'truncated':
    case 'recovered':
      return events[event.type](event.brokerId, event.offset);
    case 'acknowledged':
    case 'retried':
      return events[event.type](event.client);
    case 'elected':
      return (event.isUnclean ? events.electedUncleanly : events.elected)(event.brokerId);
    case 'isrShrunk':
      return events.isrShrunk(event.isr.join(', '));
    case 'leaderless':
      return events.leaderless;
  }
}

/** Says where the violation's record is at the end of a frame. */
export function recordStatus(
  strings: BreakItStrings,
  { replicas, isAcknowledged }: Frame,
  { value }: LogViolation,
): string {
  const count = replicas.filter(({ cells }) => cells.some(({ record }) => record === 'marked')).length;
  const place = count === 0 ? strings.notWritten(valueText(value)) : strings.stored(count, replicas.length);
  return isAcknowledged ? `${place}, ${strings.acknowledged}` : place;
}

const MAX_VALUE_CHARS = 24;

export function valueText(value: string | null): string {
  const characters = Array.from(value?.trimEnd() ?? 'null');
  return characters.slice(0, MAX_VALUE_CHARS).join('') + (characters.length > MAX_VALUE_CHARS ? '…' : '');
}
