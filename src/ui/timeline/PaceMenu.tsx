import { currentPaceSegment, isAutoPace } from '../../app/store/auto-pace.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu } from '../components/ActionMenu.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useTimingActions } from '../actions/playback-actions.ts';
import { awaitedText } from './awaited-text.ts';
import { useHasOnlyTaughtTerms } from '../glossary/use-has-only-taught-terms.ts';

/** Selects Auto or a fixed speed, which change only playback, or the timing, which starts a new run. */
export function PaceMenu() {
  const { session, store } = usePage().playground;
  const { story, timeline } = useStrings();
  const isAuto = usePlayground(isAutoPace);
  const current = usePlayground(({ chosenSpeed, baseSpeed }) => chosenSpeed ?? baseSpeed);
  const timings = useTimingActions();
  const hasTimings = usePlayground(({ uiState }) => uiState.lesson === null && uiState.draftStartUs === null);
  const text = story.pace.label(isAuto ? story.pace.auto : timeline.speedOf(String(current)));
  const speeds = SPEEDS.map((speed, i) => ({
    ...(i === 0 ? { heading: story.pace.fixed } : {}),
    text: timeline.speedOf(String(speed)),
    isChosen: !isAuto && speed === current,
    press: () => session.setSpeed(speed),
  }));
  const auto = {
    text: story.pace.autoHint,
    isChosen: isAuto,
    press: () => store.setState({ chosenSpeed: null, offersAutoPace: true }),
  };
  return (
    <ActionMenu
      className="btn timing-menu"
      label={text}
      opens="up"
      actions={[auto, ...speeds, ...(hasTimings ? timings : [])]}
    >
      <Icon name="clock" size={14} />
      <span className="btn-word">{text}</span>
      <Icon name="chevronDown" size={10} />
    </ActionMenu>
  );
}

/** Returns what Auto is hurrying to, or null if it is not. */
export function useAwaitedText(): string | null {
  const { story } = useStrings();
  const awaited = usePlayground((state) => {
    const segment = isTimeAdvancing(state) ? currentPaceSegment(state) : null;
    if (segment?.isWait !== true) return null;
    // Before a lesson's task, the name of the event could give an answer away.
    if (state.uiState.commandsRejected !== null) return story.pace.until.nextStep;
    return awaitedText(segment.step, state.view.run.servers, story.pace.until);
  });
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  return awaited === null || hasOnlyTaughtTerms(awaited) ? awaited : story.pace.until.nextStep;
}

/** Says what Auto is doing, or else that the network is slower than a real one. */
export function PaceNote() {
  const { story, timeline } = useStrings();
  const awaited = useAwaitedText();
  const isStretched = usePlayground(({ view }) => view.run.timing === 'classroom');
  const isSlowed = usePlayground((state) => isTimeAdvancing(state) && (currentPaceSegment(state)?.speed ?? 1) < 1);
  if (awaited !== null)
    return (
      <p className="timing-note hurrying">
        <Icon name="hurry" size={16} />
        <span>{awaited}</span>
      </p>
    );
  // A note that came and went with every message would flicker.
  return <p className="timing-note">{isStretched ? timeline.stretched : isSlowed ? story.pace.slowed : ''}</p>;
}

/** Says that the computer cannot keep up. It floats, because a lesson or a small screen leaves no room for `PaceNote`. */
export function SlowNote() {
  const { timeline } = useStrings();
  const text = usePlayground((state) => {
    const { speed = 1, reachedSpeed = null } = state.status ?? {};
    if (reachedSpeed === null) return null;
    return isAutoPace(state) ? timeline.cannotKeepUp : timeline.slowerHint(String(speed), String(reachedSpeed));
  });
  return text === null ? null : <p className="slow-note">{text}</p>;
}
