import type { Command } from '../../engine/world/command.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import type { View } from '../view.ts';

/** How long a message takes on a cable that was slowed: well above every cable of either timing. */
const SLOW_LATENCY_MS = 1000;

/** The hosts at its ends, in either order. */
export interface Cable {
  readonly from: string;
  readonly to: string;
}

export function isSlow({ links }: View, { from, to }: Cable): boolean {
  return links.some(({ a, b, slow }) => slow && ((a === from && b === to) || (a === to && b === from)));
}

export function slowed(cable: Cable): Command {
  return { type: 'slowLink', ...cable, latencyMs: SLOW_LATENCY_MS };
}

/** Gives a cable the latency that the run's timing has for machines such as those at its ends. */
export function atFullSpeed(view: View, cable: Cable): Command {
  const { links } = timingProfile(view.run.timing);
  const endsAmong = (rows: readonly { readonly host: string }[]): number =>
    rows.filter(({ host }) => host === cable.from || host === cable.to).length;
  const servers = endsAmong(view.ensemble.servers);
  const withoutServer = endsAmong(view.brokers) === 2 ? links.brokerToBroker : links.clientToBroker;
  const usual = servers === 2 ? links.zookeeperToZookeeper : servers === 1 ? links.brokerToZookeeper : withoutServer;
  return { type: 'slowLink', ...cable, latencyMs: usual.latencyUs / 1000 };
}
