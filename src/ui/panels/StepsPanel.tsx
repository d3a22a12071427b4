import '../theme/steps.css';
import { useEffect, useRef, useState } from 'react';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { span } from '../../projection/narration/sentence.ts';
import { narratedActionOf } from '../../projection/story/narration/action-reports.ts';
import { READING_US } from '../../projection/story/story-frame.ts';
import { Icon } from '../components/Icon.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { NarratedSentence } from '../narrator/NarratedSentence.tsx';
import { narrationInputOf } from '../narrator/narration-input.ts';
import { useNarrationStrings } from '../narrator/use-report.ts';
import { useSteps } from '../narrator/use-steps.ts';

interface Row {
  readonly atUs: InstantUs;
  readonly untilUs: InstantUs;
  readonly headline: string;
  readonly details: readonly string[];
}

/** A replay starts this long before its step, to show the message that brings it about. */
const LEAD_US = 300_000;
/** The end of the step that is still shown is not known, so it is replayed for at least this long. */
const LAST_STEP_US = 2_000_000;

/** Lists the steps of the latest action. A click replays one and shows its explanation. */
export function StepsPanel() {
  const { playground } = usePage();
  const { store, session } = playground;
  const { stepList: texts } = useStrings().narrator;
  const heading = useRef<HTMLHeadingElement>(null);
  const rows = useRows();
  const actionUs = usePlayground(({ view }) => view.commands.action?.atUs ?? 0);
  const current = usePlayground(({ view }) =>
    Math.max(
      0,
      rows.findLastIndex(({ atUs }) => atUs <= view.nowUs),
    ),
  );
  const [chosen, setChosen] = useState<{ readonly actionUs: InstantUs; readonly index: number } | null>(null);
  const open = chosen?.actionUs === actionUs ? chosen.index : current;
  useEffect(() => heading.current?.focus(), []);
  const close = (): void => setUiState(store, { showsSteps: false });
  const replay = ({ atUs, untilUs }: Row, index: number): void => {
    setChosen({ actionUs, index });
    if (!session.can.seek) return;
    const endUs = index < rows.length - 1 ? untilUs : Math.max(untilUs, atUs + LAST_STEP_US);
    playground.replayInterval(Math.max(actionUs + 1, atUs - LEAD_US), Math.min(endUs, nextActionUs(store, actionUs)));
  };
  return (
    <section
      className="why-panel steps-panel"
      aria-label={texts.title}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <header>
        <Icon name="list" size={15} />
        <h2 ref={heading} tabIndex={-1}>
          {texts.title}
        </h2>
        <button type="button" className="btn icon ghost small" aria-label={texts.close} onClick={close}>
          <Icon name="cross" size={13} />
        </button>
      </header>
      {rows.length === 0 ? <p className="empty">{texts.empty}</p> : null}
      <ol>
        {rows.map((row, i) => (
          <li key={i} aria-current={i === current ? 'step' : undefined}>
            <button type="button" aria-expanded={i === open} title={texts.replay} onClick={() => replay(row, i)}>
              <Icon name="play" size={11} />
              <span>
                <NoWrapNames text={row.headline} />
              </span>
              <time>{texts.after(((row.atUs - actionUs) / 1e6).toFixed(1))}</time>
            </button>
            {(i === open ? row.details : []).map((detail) => (
              <p key={detail}>
                <NarratedSentence sentence={[span('plain', detail)]} />
              </p>
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Returns the time of the action after this one, at which the list would change to that action's steps. */
function nextActionUs(store: PlaygroundStore, actionUs: InstantUs): InstantUs {
  return store.getState().time.userCommands.find(({ atUs }) => atUs > actionUs + 1000)?.atUs ?? Infinity;
}

/** Returns the collected steps. After a link or a jump into a story, its cause replaces the steps that were not seen. */
function useRows(): readonly Row[] {
  const strings = useNarrationStrings();
  const actionUs = usePlayground(({ view }) => view.commands.action?.atUs ?? 0);
  const cause = usePlayground((state) => narratedActionOf({ ...narrationInputOf(state), strings })?.cause);
  const rows = useSteps().map((step) => ({
    ...step[0],
    untilUs: Math.max(...step.map(({ untilUs }) => untilUs)),
    details: step.map(({ detail }) => detail).filter((detail) => detail !== ''),
  }));
  const [first, ...later] = rows;
  if (cause === undefined || (first !== undefined && first.atUs < actionUs + READING_US)) return rows;
  if (first?.headline === cause) return [{ ...first, atUs: actionUs }, ...later];
  return [{ atUs: actionUs, untilUs: first?.atUs ?? actionUs, headline: cause, details: [] }, ...rows];
}
