import { useRef, type MouseEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isDefaultCluster } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import { StageButtons } from './StageButtons.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { partitionsToElect } from './narration-input.ts';
import { commandOf, progressOf, suggestionOf } from './suggestion.ts';
import type { ShownReport } from './use-report.ts';
import { useGuard } from '../components/use-guard.ts';

interface NarratorButtonsProps {
  readonly report: ShownReport;
  readonly isWelcome?: boolean;
  /** Opens the course, which the cluster of a first visit offers. */
  readonly onStartCourse?: (() => void) | undefined;
}

/** The one suggested next action, if there is one, the start of the course, and Why?. */
export function NarratorButtons({ report, isWelcome = false, onStartCourse }: NarratorButtonsProps) {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = useStrings().narrator;
  const last = useRef<HTMLButtonElement>(null);
  const canElect = usePlayground((state) => partitionsToElect(state).length > 0);
  const isCluster = usePlayground(({ uiState }) => uiState.level === 'cluster');
  const offersCourse = usePlayground(isDefaultCluster) && onStartCourse !== undefined && !isWelcome;
  const hasOutcome = report.role === 'outcome' || report.role === 'state';
  const suggestion = usePlayground(
    useShallow((state) => {
      // Kill the leader stays while a first message travels, because killing the leader then is worth seeing.
      const isInvited = state.uiState.level === 'replicas' && progressOf(state) !== 'changed';
      return !canElect && (hasOutcome || isInvited) ? suggestionOf(state) : null;
    }),
  );
  const send = (event: MouseEvent, commands: readonly Command[]): void => {
    // The pressed button disappears, so keyboard focus moves to the one that stays.
    if (event.detail === 0) last.current?.focus();
    sendCommands(playground, commands);
  };
  return (
    <div className="narrator-buttons">
      {suggestion === null ? null : (
        <button
          key={suggestion.kind}
          type="button"
          className={suggestion.kind === 'killLeader' ? 'btn kill-leader' : 'btn next-experiment'}
          onClick={(event) => send(event, [commandOf(suggestion, playground.store.getState())])}
        >
          <Icon name={suggestion.kind === 'killLeader' ? 'power' : 'flag'} size={15} />
          {strings.experiments[suggestion.kind](suggestion.subject)}
        </button>
      )}
      {canElect ? (
        <button
          type="button"
          {...guard('admin')}
          className="btn elect-preferred"
          onClick={(event) =>
            send(
              event,
              partitionsToElect(playground.store.getState()).map(({ topic, partition }) => ({
                type: 'electLeaders',
                electionType: 'PREFERRED',
                topic,
                partition,
              })),
            )
          }
        >
          <Icon name="crown" size={14} />
          {isCluster ? strings.electAllPreferred : strings.electPreferred}
        </button>
      ) : null}
      {offersCourse ? (
        <button type="button" className="btn course-offer" title={strings.startCourse} onClick={onStartCourse}>
          <Icon name="book" size={14} />
          <span>{strings.startCourse}</span>
        </button>
      ) : null}
      <StageButtons />
      <button
        ref={last}
        type="button"
        className={isWelcome ? 'btn start-course' : 'btn why-button'}
        disabled={!isWelcome && !report.canExplain}
        onClick={() => (isWelcome ? onStartCourse?.() : report.explain())}
      >
        <Icon name={isWelcome ? 'book' : 'search'} size={14} />
        {isWelcome ? strings.startCourse : strings.why}
      </button>
    </div>
  );
}
