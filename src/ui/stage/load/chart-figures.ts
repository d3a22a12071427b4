import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

/** Formats records per second. Only a rate below 10 has a decimal. */
export function rateText(perSecond: number): string {
  return perSecond.toLocaleString('en', { maximumFractionDigits: perSecond < 10 ? 1 : 0 });
}

export function millisecondsText(ms: number): string {
  return `${Math.round(ms).toLocaleString('en')} ms`;
}

/** Formats a latency as `0`, `110 ms`, `1.5 s` or `12 s`. */
export function latencyText({ seconds }: PanelDictionary['loadCharts'], ms: number): string {
  if (ms === 0) return '0';
  return Math.round(ms) < 1000 ? millisecondsText(ms) : seconds(rateText(ms / 1000));
}
