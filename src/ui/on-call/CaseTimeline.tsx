import { useEffect, useRef, type KeyboardEvent } from 'react';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import type { Outcome } from '../../lessons/on-call/outcome.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { useCase } from './use-case.ts';
import { SHOWN_IMPACT, clockOf, minutesOf } from './case-text.ts';
import { useMoments } from './use-moments.ts';
import { PaceMenu } from '../timeline/PaceMenu.tsx';

const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };
/** The slider starts this long before the cause. */
const LEAD_MS = 20_000;

/** Shows what happened and what each action did. Selecting an entry moves the stage there. */
export function CaseTimeline({ outcome }: { readonly outcome: Outcome }) {
  const { debrief: strings, onCall, timeline } = usePanelStrings();
  const { session: playback } = usePage().playground;
  const { session, stage } = useCase();
  const moments = useMoments(outcome);
  const second = usePlayground(({ view }) => Math.floor(view.nowUs / 1_000_000));
  const current = usePlayground(({ view }) =>
    Math.max(
      0,
      moments.findLastIndex(({ atMs }) => atMs * 1000 <= view.nowUs),
    ),
  );
  const subject = moments[current]?.subject ?? 'cause';
  useEffect(() => stage?.follow(subject), [stage, subject]);
  const isPlaying = usePlayground(isTimeAdvancing);
  const list = useRef<HTMLOListElement>(null);
  const { alertMs, recoveryMs, impact, scenario } = outcome;
  const moveFocus = (event: KeyboardEvent, from: number): void => {
    const step = KEY_STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const other = list.current?.querySelectorAll('button')[from + step];
    other?.focus();
    other?.click();
  };
  return (
    <section className="debrief-timeline" aria-label={strings.timeline} aria-busy={second === 0}>
      <div>
        <button type="button" className="btn" onClick={() => (isPlaying ? playback.pause() : playback.play())}>
          <Icon name={isPlaying ? 'pause' : 'play'} size={12} />
          {isPlaying ? timeline.pause : timeline.play}
        </button>
        <time className="case-clock">{second === 0 ? strings.replaying : clockOf(second * 1000)}</time>
        <PaceMenu />
        <input
          type="range"
          aria-label={strings.time}
          aria-valuetext={clockOf(second * 1000)}
          min={(session.plan.causeMs - LEAD_MS) / 1000}
          max={Math.floor(scenario.untilMs / 1000)}
          value={second}
          onChange={({ currentTarget }) => void stage?.show(currentTarget.valueAsNumber * 1000)}
        />
        <p>
          {recoveryMs === null ? null : (
            <span>
              <b>{minutesOf(recoveryMs - alertMs)}</b> {strings.untilCleared}
            </span>
          )}
          {SHOWN_IMPACT.filter((kind) => kind === 'lost' || impact[kind] > 0).map((kind) => (
            <span key={kind}>
              <b>{impact[kind]}</b> {onCall.impact[kind]}
            </span>
          ))}
        </p>
      </div>
      <ol ref={list}>
        {moments.map(({ atMs, shownMs, partition, icon, kind, title, text, effect }, i) => (
          <li key={i} data-kind={kind}>
            <button
              type="button"
              aria-current={i === current}
              tabIndex={i === current ? 0 : -1}
              title={text}
              onKeyDown={(event) => moveFocus(event, i)}
              onClick={() => void stage?.show(shownMs, partition)}
            >
              <time>
                <i>
                  <Icon name={icon} size={12} />
                </i>
                {clockOf(atMs)}
              </time>{' '}
              <b>{title}</b> <span>{text}</span> {effect === undefined ? null : <em>{effect}</em>}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
