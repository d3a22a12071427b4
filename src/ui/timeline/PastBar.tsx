import { clockStartUs } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { clockText } from '../layout/timeline-layout.ts';

/** Indicates that the page shows the past, and offers a return to the present. */
export function PastBar() {
  const { playground } = usePage();
  const strings = useStrings();
  const phase = usePlayground((state) => state.phase);
  const headUs = usePlayground((state) => Math.max(0, state.time.headUs - clockStartUs(state)));
  // An exercise restarts its run after each edit, which makes no branch.
  const isExercise = usePlayground((state) => state.uiState.exercise !== null);
  const isDraft = usePlayground((state) => state.uiState.draftStartUs !== null);
  // A debrief has its own timeline, and always shows the past.
  const isDebrief = usePlayground((state) => state.uiState.onCall !== null);
  if (isDebrief) return null;
  if (phase === 'branching' && !isExercise && !isDraft)
    return (
      <div className="past-bar">
        <Icon name="branch" size={15} />
        <span role="status">{strings.time.branching}</span>
      </div>
    );
  if (phase !== 'history' && phase !== 'replaying') return null;
  const { session } = playground;
  const { manageRun } = session.can;
  const { past, pastHint } = manageRun ? strings.time : strings.served;
  return (
    <div className="past-bar">
      <Icon name="clock" size={15} />
      <span role="status">{phase === 'history' ? past : strings.time.again}</span>
      {phase === 'history' && !isExercise ? <small className="past-hint">{pastHint}</small> : null}
      <button
        type="button"
        className="btn"
        onClick={() => (phase === 'history' ? session.replayHistory() : session.pause())}
      >
        <Icon name={phase === 'history' ? 'play' : 'pause'} size={12} />
        {phase === 'history' ? strings.time.replayHistory : strings.timeline.pause}
      </button>
      <button type="button" className="btn pri" onClick={() => session.returnToLive()}>
        {manageRun ? strings.time.toPresent(clockText(headUs, 'seconds')) : strings.served.toPresent}
      </button>
    </div>
  );
}
