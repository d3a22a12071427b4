import { ALERTS } from '../../lessons/on-call/alerts.ts';
import { ACTION_MS } from '../../lessons/on-call/attempt.ts';
import { DIAGNOSES } from '../../lessons/on-call/diagnoses.ts';
import type { Effect } from '../../lessons/on-call/effects.ts';
import { weaknessesOf, type Outcome } from '../../lessons/on-call/outcome.ts';
import type { IconName } from '../components/icons.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase, useCaseState } from './use-case.ts';
import { ACTION_ICONS, changeText, stressText } from './case-text.ts';

/** An entry of the debrief's timeline. */
interface Moment {
  readonly atMs: number;
  /** The time that the stage shows for it, which is late enough to see the effect. */
  readonly shownMs: number;
  /** The partition that the stage switches to. */
  readonly partition?: string;
  /** What the headline is about. */
  readonly subject: 'action' | 'cause';
  readonly icon: IconName;
  readonly kind: Effect['verdict'] | 'recovery';
  readonly title: string;
  readonly text: string;
  readonly effect?: string;
}

const EFFECT_DELAY_MS = 15_000;

/** Returns the cause, the alert, the learner's actions, the recovery and a failed stress test, in time order. */
export function useMoments(outcome: Outcome): readonly Moment[] {
  const { alertMs, endMs, recoveryMs, changes, verdict, scenario } = outcome;
  const { debrief: strings, onCall, repairVerdict } = usePanelStrings();
  const inLanguage = useLocalize();
  const { plan } = useCase().session;
  const effects = useCaseState((state) => state.effects);
  const isRepaired = verdict.outcome === 'passed';
  const neededCount = effects.filter((effect) => effect.verdict === 'needed').length;
  // If another action had to restore a guarantee, the one that cleared the alerts was not the whole repair.
  const isWhole = isRepaired && effects.every((effect) => effect.verdict !== 'restored');
  const titleOf = (effect: Effect): string =>
    effect.verdict === 'needed'
      ? strings.needed[isWhole ? 'repaired' : 'silenced'][neededCount === 1 ? 'alone' : 'part']
      : strings.verdicts[effect.verdict];
  const moments: Moment[] = [
    {
      atMs: plan.causeMs,
      shownMs: plan.causeMs + 500,
      subject: 'cause',
      icon: 'bolt',
      kind: 'none',
      title: strings.moments.cause,
      text: `${inLanguage(plan.cause.trigger ?? DIAGNOSES[plan.cause.diagnosis.name].label)}.`,
    },
    {
      atMs: alertMs,
      shownMs: alertMs,
      subject: 'cause',
      icon: 'bell',
      kind: 'none',
      title: strings.moments.alert,
      text: `${inLanguage(ALERTS[plan.alert].title)}.`,
    },
    ...changes.map((change, i): Moment => {
      const { atMs, action } = change;
      const effect = effects[i];
      const shownMs = atMs + (action.type === 'checkLink' ? ACTION_MS.checkLink : EFFECT_DELAY_MS);
      const moment = {
        atMs,
        shownMs,
        subject: 'action',
        icon: ACTION_ICONS[action.type],
        text: changeText(onCall, change),
      } as const;
      if (effect === undefined) return { ...moment, kind: 'none', title: strings.judging };
      return {
        ...moment,
        kind: effect.verdict === 'needed' && !isRepaired ? 'none' : effect.verdict,
        title: titleOf(effect),
        effect:
          effect.verdict === 'none' && action.type !== 'terminal'
            ? strings.took(ACTION_MS[action.type] / 1000)
            : effectText(strings, effect),
      };
    }),
    recoveryMs === null
      ? {
          atMs: endMs,
          shownMs: endMs,
          subject: 'cause',
          icon: 'flag',
          kind: 'none',
          title: strings.moments.end,
          text: strings.stillBroken,
        }
      : {
          atMs: recoveryMs,
          shownMs: recoveryMs,
          subject: 'cause',
          icon: 'check',
          kind: isRepaired ? 'recovery' : 'none',
          title: strings.moments[isRepaired ? 'recovery' : 'silence'],
          text: strings.noAlert,
        },
    ...weaknessesOf(outcome)
      .filter((weakness) => weakness.kind === 'stress')
      .map((failure): Moment => ({
        atMs: failure.fromMs,
        shownMs: failure.untilMs,
        partition: failure.partition,
        subject: 'action',
        icon: 'warning',
        kind: 'worse',
        title: strings.moments.stress,
        text: stressText(repairVerdict, failure),
      })),
  ];
  moments.sort((a, b) => a.atMs - b.atMs);
  return moments.map((one, i) => ({
    ...one,
    shownMs: Math.max(one.atMs, Math.min(one.shownMs, scenario.untilMs, (moments[i + 1]?.atMs ?? Infinity) - 1)),
  }));
}

function effectText(strings: PanelStrings['debrief'], { verdict, difference, soonerMs }: Effect): string {
  if (verdict === 'worse' && (difference?.count ?? -soonerMs) <= 0) return strings.prevented;
  if (difference !== null)
    return strings[difference.count > 0 ? 'more' : 'fewer'](Math.abs(difference.count), strings.harms[difference.kind]);
  return soonerMs === 0 ? '' : strings[soonerMs > 0 ? 'sooner' : 'later'](Math.abs(soonerMs) / 1000);
}
