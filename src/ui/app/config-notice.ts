import { scenarioWarnings, type ConfigWarning } from '../../scenario/config-warnings.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { showNotice } from '../components/notices.ts';

const MAX_WARNINGS = 5;

/** Warns about a link's configs that have no effect. */
export function showConfigNotice(
  { scenario, commands }: Pick<SharedRun, 'scenario' | 'commands'>,
  language: keyof ConfigWarning,
): void {
  const warnings = scenarioWarnings({ cluster: scenario.cluster, commands: [...scenario.commands, ...commands] });
  const lines = warnings.slice(0, MAX_WARNINGS).map((warning) => warning[language]);
  if (warnings.length > MAX_WARNINGS) lines.push(`(+${warnings.length - MAX_WARNINGS})`);
  if (lines.length > 0) showNotice({ kind: 'warning', text: lines.join('\n') });
}
