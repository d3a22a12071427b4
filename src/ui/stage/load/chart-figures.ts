import { figureText } from '../../../projection/load/figure-text.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

export function millisecondsText(ms: number): string {
  return `${Math.round(ms).toLocaleString('en')} ms`;
}

/** Formats a latency as `0`, `110 ms`, `1.5 s` or `12 s`. */
export function latencyText({ seconds }: PanelDictionary['loadCharts'], ms: number): string {
  if (ms === 0) return '0';
  return Math.round(ms) < 1000 ? millisecondsText(ms) : seconds(figureText(ms / 1000));
}
