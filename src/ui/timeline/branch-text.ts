import type { Difference, Leadership } from '../../projection/compare/differences.ts';
import { idList } from '../../projection/narration/format.ts';
import type { Branch } from '../../runtime/api/time.ts';
import { commandText, machineName } from '../i18n/command-text.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

/** Returns the name that the user gave a branch, or else one based on its first command. */
export function branchName(servers: Servers, strings: Dictionary, { name, parent, firstCommand }: Branch): string {
  if (name !== '') return name;
  if (parent === null) return strings.time.trunk;
  return firstCommand === null
    ? strings.time.whatIfNothing
    : strings.time.whatIf(commandText(servers, strings, firstCommand));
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
