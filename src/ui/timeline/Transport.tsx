import { ANY_EVENT } from '../../runtime/api/time.ts';
import { SPEEDS, type Speed } from '../../runtime/api/session.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { BranchButtons } from './BranchButtons.tsx';

/** The playback controls: play and pause, step to an event, and speed. */
export function Transport() {
  const { playground } = usePage();
  const strings = useStrings();
  const phase = usePlayground((state) => state.phase);
  const status = usePlayground((state) => state.status);
  const playing = usePlayground(isTimeAdvancing);
  const off = phase === 'loading' || phase === 'failed' || phase === 'branching';
  const { session } = playground;
  return (
    <div className="transport" role="group" aria-label={strings.timeline.play} data-host={status?.host}>
      <IconButton
        icon="previous"
        label={strings.timeline.previous}
        isOff={off || !session.can.seek}
        onPress={() => session.stepToPreviousEvent(ANY_EVENT)}
        keys="p"
      />
      <button
        type="button"
        className="btn pri play"
        disabled={off}
        onClick={() => (playing ? session.pause() : session.play())}
        aria-label={playing ? strings.timeline.pause : strings.timeline.play}
        title={playing ? strings.timeline.pause : phase === 'history' ? strings.time.pastHint : strings.timeline.play}
        aria-keyshortcuts="Space"
      >
        <Icon name={playing ? 'pause' : 'play'} size={16} />
      </button>
      <IconButton
        icon="next"
        label={strings.timeline.next}
        isOff={off}
        onPress={() => session.stepToNextEvent(ANY_EVENT)}
        keys="n"
      />
      <span className="pace">
        <label className="speed">
          <span className="sr-only">{strings.timeline.speed}</span>
          <select
            value={String(status?.speed ?? 1)}
            disabled={off}
            onChange={(event) => session.setSpeed(speedOf(event.currentTarget.value))}
          >
            {SPEEDS.map((speed) => (
              <option key={speed} value={speed}>
                {strings.timeline.speedOf(String(speed))}
              </option>
            ))}
          </select>
        </label>
        {status === null || status.reachedSpeed === null ? null : (
          <span
            className="reached"
            title={strings.timeline.slowerHint(String(status.speed), String(status.reachedSpeed))}
          >
            {strings.timeline.slower(String(status.reachedSpeed))}
          </span>
        )}
      </span>
      <BranchButtons />
    </div>
  );
}

function speedOf(text: string): Speed {
  return SPEEDS.find((speed) => String(speed) === text) ?? 1;
}
