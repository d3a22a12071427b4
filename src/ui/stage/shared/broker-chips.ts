import type { BrokerView, ProcessView } from '../../../projection/view.ts';
import { hasSlowNetwork } from '../../../projection/configs/link-speed.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { agoText } from '../../i18n/dictionary.ts';
import type { Dictionary } from '../../i18n/en.ts';
import type { BrokerAppearance } from './appearance.ts';
import { diskFaultOf } from '../../../app/store/disk-fault.ts';
import { clamp } from '../../layout/geometry.ts';

const SECOND_US = 1_000_000;

/** Returns the whole seconds until a stopped broker's session expires, or null if it has no such session. */
export function useSessionSecondsLeft({ sessionExpiry }: BrokerView): number | null {
  return usePlayground(({ view }) =>
    sessionExpiry === undefined
      ? null
      : // ZooKeeper rounds a deadline up to its next tick, which can make it later than the timeout.
        clamp(Math.ceil((sessionExpiry.atUs - view.nowUs) / SECOND_US), 0, Math.ceil(sessionExpiry.timeoutMs / 1000)),
  );
}

export function useHasSlowNetwork(host: string): boolean {
  return usePlayground(({ view }) => hasSlowNetwork(view, host));
}

/** Returns the most important thing that is wrong with a broker, or undefined for a healthy one. */
export function useBrokerFault(broker: BrokerView, appearance: BrokerAppearance): string | undefined {
  const strings = useStrings();
  const { chips, diskFault } = strings.stage;
  const { host, process, processSinceUs } = broker;
  const isSlow = useHasSlowNetwork(host);
  const nowUs = usePlayground(({ view }) =>
    appearance === 'dead' ? view.nowUs - ((view.nowUs - processSinceUs) % SECOND_US) : 0,
  );
  const fault = diskFaultOf(broker);
  if (appearance === 'dead') return sinceText(strings, broker, nowUs);
  if (process === 'stopping') return chips.stopping;
  if (appearance === 'zombie') return chips.zombie;
  if (appearance === 'isolated') return chips.cut;
  if (fault !== null) return diskFault.word(fault);
  if (process === 'paused') return chips.paused;
  if (broker.recovering) return chips.recovering;
  if (process === 'starting') return chips.starting;
  return isSlow ? chips.slow : undefined;
}

function sinceText(strings: Dictionary, broker: BrokerView, nowUs: number): string {
  const ago = agoText(strings, nowUs - broker.processSinceUs);
  if (broker.process === 'off') return strings.stage.since.off(ago);
  return broker.process === 'killed' ? strings.stage.since.killed(ago) : strings.stage.since.stopped(ago);
}

/** Returns a broker's state in one word. It is empty for a healthy broker. */
export function stateLabel(strings: Dictionary, appearance: BrokerAppearance, process: ProcessView): string {
  const { chips, processes } = strings.stage;
  switch (appearance) {
    case 'live':
      return process === 'stopping' ? chips.stopping : '';
    case 'dead':
      return processes[process];
    case 'isolated':
      return chips.cut;
    default:
      return chips[appearance];
  }
}
