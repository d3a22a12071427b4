import type { BrokerView, ProcessView } from '../../../projection/view.ts';
import { usePlayground, useStrings, useModeStrings } from '../../context/playground-context.tsx';
import { agoText } from '../../i18n/dictionary.ts';
import type { Dictionary } from '../../i18n/en.ts';
import type { BrokerAppearance } from './appearance.ts';
import type { Chip } from './Chips.tsx';
import { diskFaultOf, type DiskFault } from '../../../app/store/disk-fault.ts';
import { clamp } from '../../layout/geometry.ts';

const SECOND_US = 1_000_000;

/** Returns the status chips shown below a broker's name, most important first. */
export function useChips(broker: BrokerView, appearance: BrokerAppearance): readonly Chip[] {
  const strings = useStrings();
  const modeStrings = useModeStrings();
  const metadata = usePlayground((state) => state.view.metadata);
  const secondsLeft = useSessionSecondsLeft(broker);
  const chips = useFaultChips(broker, appearance);
  if (secondsLeft !== null) {
    const text = modeStrings.sessionEndsIn(strings.stage.processes[broker.process], secondsLeft);
    chips[0] = { text, color: 'var(--out)' };
  }
  if (broker.isController && appearance !== 'dead')
    chips.push(controllerChip(strings, metadata.controller === broker.brokerId || !metadata.known));
  if (broker.rack !== null)
    chips.push({
      text: strings.stage.rack(broker.rack),
      color: appearance === 'dead' ? 'var(--ink-3)' : 'var(--ink-2)',
    });
  return chips;
}

/** Returns the whole seconds until a stopped broker's session expires, or null if it has no such session. */
export function useSessionSecondsLeft({ sessionExpiry }: BrokerView): number | null {
  return usePlayground(({ view }) =>
    sessionExpiry === undefined
      ? null
      : // ZooKeeper rounds a deadline up to its next tick, which can make it later than the timeout.
        clamp(Math.ceil((sessionExpiry.atUs - view.nowUs) / SECOND_US), 0, Math.ceil(sessionExpiry.timeoutMs / 1000)),
  );
}

/** Returns what is wrong with a broker, most important first. The list is empty for a healthy broker. */
export function useFaultChips(broker: BrokerView, appearance: BrokerAppearance): Chip[] {
  const strings = useStrings();
  const links = usePlayground((state) => state.view.links);
  const nowUs = usePlayground(({ view }) =>
    appearance === 'dead' ? view.nowUs - ((view.nowUs - broker.processSinceUs) % SECOND_US) : 0,
  );
  const chips: Chip[] = [];
  const { stage } = strings;
  if (appearance === 'dead') chips.push({ text: sinceText(strings, broker, nowUs), color: 'var(--out)' });
  if (broker.process === 'stopping') chips.push({ text: stage.chips.stopping, color: 'var(--dirty)' });
  if (appearance === 'zombie')
    chips.push({
      text: stage.chips.zombie,
      icon: 'ghost',
      color: 'var(--stale)',
      ground: 'var(--stale-soft)',
      bold: true,
    });
  if (appearance === 'isolated') chips.push({ text: stage.chips.cut, icon: 'cut', color: 'var(--out)', bold: true });
  const fault = diskFaultOf(broker);
  if (fault !== null)
    chips.push({ text: stage.diskFault.word(fault), icon: 'warning', color: faultColor(fault), bold: true });
  if (broker.process === 'paused')
    chips.push({ text: stage.chips.paused, icon: 'pause', color: 'var(--ink-2)', bold: true });
  if (broker.process === 'starting' && !broker.recovering)
    chips.push({ text: stage.chips.starting, color: 'var(--dirty)' });
  if (broker.recovering) chips.push({ text: stage.chips.recovering, icon: 'disk', color: 'var(--dirty)' });
  if (links.some((link) => link.slow && (link.a === broker.host || link.b === broker.host)))
    chips.push({ text: stage.chips.slow, icon: 'clock', color: 'var(--dirty)' });
  return chips;
}

/** The chip is pink if ZooKeeper names another controller or none. */
function controllerChip(strings: Dictionary, isTrue: boolean): Chip {
  const tone = isTrue ? 'control' : 'stale';
  return {
    text: strings.stage.chips.controller,
    icon: 'hexagon',
    color: `var(--${tone})`,
    ground: `var(--${tone}-soft)`,
    bold: true,
  };
}

function sinceText(strings: Dictionary, broker: BrokerView, nowUs: number): string {
  const ago = agoText(strings, nowUs - broker.processSinceUs);
  if (broker.process === 'off') return strings.stage.since.off(ago);
  return broker.process === 'killed' ? strings.stage.since.killed(ago) : strings.stage.since.stopped(ago);
}

/** Returns a broker's state in one word, for cards without space for chips. It is empty for a healthy broker. */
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

function faultColor({ kind }: DiskFault): string {
  return kind === 'slow' ? 'var(--dirty)' : 'var(--out)';
}
