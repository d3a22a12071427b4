import type { LineStyle } from '../../charts/ChartParts.tsx';

const DASHES: readonly (string | undefined)[] = [undefined, '6 3', '2 2.5', '9 3 2 3', '1 4', '12 4'];

/** Returns a line style. The colour shows the kind, and the dash pattern distinguishes lines of one kind. */
export function lineStyleOf(color: string, index: number): LineStyle {
  const dash = DASHES[index % DASHES.length];
  return dash === undefined ? { color } : { color, dash };
}

const PEER_COLORS = ['fetch', 'produce', 'isr', 'control', 'stale', 'ink'];

/** Returns the style of one of several lines of the same kind, which differ in both colour and dash pattern. */
export function peerStyleOf(index: number): LineStyle {
  return lineStyleOf(`var(--${PEER_COLORS[index % PEER_COLORS.length]})`, index);
}

/** Abbreviates `producer-1` to `P1` and leaves other names unchanged. */
export function shortName(host: string): string {
  return host.replace(/^producer-(?=\d+$)/, 'P');
}

/** Returns a consumer's short name on the stage, from its index. */
export function consumerName(index: number): string {
  return `C${index + 1}`;
}
