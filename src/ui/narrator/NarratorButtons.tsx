import { useEffect, useRef, type MouseEvent, type ReactNode, type Ref } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { controllersLevelOf } from '../../app/store/levels.ts';
import { isDefaultCluster } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import { StageButtons } from './StageButtons.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { partitionsToElect } from './narration-input.ts';
import { commandsOf, progressOf, suggestionOf } from './suggestion.ts';
import type { ReportSource, ShownReport } from './use-report.ts';
import { useStepCollection } from './use-steps.ts';
import { nameOf } from '../../projection/story/narration/action-story.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { controllerBefore } from '../../projection/story/narration/cluster-effects.ts';
import { openLevel } from '../stage/shared/open-level.ts';
import { useGuard } from '../components/use-guard.ts';

interface NarratorButtonsProps {
  readonly report: ShownReport;
  readonly source: ReportSource;
  readonly isWelcome?: boolean;
  /** A level's own suggestion, which takes the place of the next experiment. */
  readonly offer?: ReactNode;
  /** Opens the course, which the cluster of a first visit offers. */
  readonly onStartCourse?: (() => void) | undefined;
}

/** The one suggested next action, if there is one, the start of the course, and Why?. */
export function NarratorButtons({ report, source, offer, isWelcome = false, onStartCourse }: NarratorButtonsProps) {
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
      const next = canElect ? null : suggestionOf(state);
      return hasOutcome || isInvited || next?.kind === 'killHeldLeader' ? next : null;
    }),
  );
  const subject = usePlayground(({ view }) => nameOf({ view, strings: strings.actions }, suggestion?.subject ?? ''));
  const kills = suggestion?.kind === 'killLeader' || suggestion?.kind === 'killHeldLeader';
  useNoHurry(suggestion?.kind === 'killHeldLeader');
  useStepCollection(source);
  const send = (event: MouseEvent, commands: readonly Command[]): void => {
    // The pressed button disappears, so keyboard focus moves to the one that stays.
    if (event.detail === 0) last.current?.focus();
    sendCommands(playground, commands);
  };
  return (
    <div className="narrator-buttons">
      {offer}
      {suggestion === null && offer === undefined ? <ControllersOffer /> : null}
      {suggestion === null || offer !== undefined ? null : (
        <button
          key={suggestion.kind}
          type="button"
          className={kills ? 'btn kill-leader' : 'btn next-experiment'}
          onClick={(event) => send(event, commandsOf(suggestion, playground.store.getState()))}
        >
          <Icon name={kills ? 'power' : 'flag'} size={15} />
          {strings.experiments[suggestion.kind](subject)}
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
          <span className="course-offer-text">{strings.startCourse}</span>
        </button>
      ) : null}
      <StageButtons />
      <LastButton ref={last} report={report} onStartCourse={isWelcome ? onStartCourse : undefined} />
    </div>
  );
}

/** Offers Controllers while the latest action is a fault or a repair of the control plane, and nothing else is suggested. */
function ControllersOffer() {
  const { store } = usePage().playground;
  const { showLevel } = useStrings().controlPlane;
  const isOffered = usePlayground((state) => {
    const { view, uiState, stageStory } = state;
    const { host = null, atUs = 0 } = stageStory?.cause ?? {};
    if (host === null || uiState.lesson !== null || controllersLevelOf(state) === undefined) return false;
    return view.quorum.servers.some((row) => row.host === host) || host === controllerBefore({ view, atUs });
  });
  return isOffered ? (
    <button
      type="button"
      className="btn level-offer"
      onClick={(event) => openLevel(store, { level: 'controllers' }, event.currentTarget)}
    >
      <Icon name="hexagon" size={14} />
      {showLevel}
    </button>
  ) : null;
}

interface LastButtonProps extends Pick<NarratorButtonsProps, 'report' | 'onStartCourse'> {
  readonly ref?: Ref<HTMLButtonElement>;
}

/** Why?, or under the welcome the start of the course. They are one element, so that the focus stays when it changes. */
export function LastButton({ report, onStartCourse, ref }: LastButtonProps) {
  const strings = useStrings().narrator;
  const isWhy = onStartCourse === undefined;
  return (
    <button
      ref={ref}
      type="button"
      className={isWhy ? 'btn why-button' : 'btn start-course'}
      disabled={isWhy && !report.canExplain}
      onClick={() => (isWhy ? report.explain() : onStartCourse())}
    >
      <Icon name={isWhy ? 'search' : 'book'} size={14} />
      {isWhy ? strings.why : strings.startCourse}
    </button>
  );
}

/** Keeps Auto from hurrying past the short time in which a suggestion works. */
function useNoHurry(isAwaited: boolean): void {
  const { store } = usePage().playground;
  useEffect(() => {
    if (!isAwaited) return undefined;
    setUiState(store, { awaitsLearner: true });
    return () => setUiState(store, { awaitsLearner: false });
  }, [store, isAwaited]);
}
