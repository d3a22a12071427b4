import type { AlertName } from '../../lessons/format/lesson.ts';
import { CAUSE_IDS } from '../../lessons/on-call/alerts.ts';
import { unsolvedCauses } from '../../lessons/on-call/seeds.ts';
import { useStrings } from '../context/playground-context.tsx';
import { useFinished } from './page-work.ts';

export function SolvedCauses({ alert }: { readonly alert: AlertName }) {
  const unsolvedCount = unsolvedCauses(alert, useFinished()).length;
  const all = CAUSE_IDS[alert].length;
  return <span className="dim">{useStrings().lessons.solvedCauses(all - unsolvedCount, all)}</span>;
}
