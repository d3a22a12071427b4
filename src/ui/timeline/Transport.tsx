import { ANY_EVENT } from '../../runtime/api/time.ts';
import { SPEEDS, type Speed } from '../../runtime/api/session.ts';
import { isTimeAdvancing, isSimple } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { BranchButtons } from './BranchButtons.tsx';
import { isTransportOff, restartRun } from './playback-actions.ts';

/** The playback controls. Detailed adds stepping, speed, undo and branches. */
export function Transport() {
  const { playground } = usePage();
  const strings = useStrings();
  const phase = usePlayground((state) => state.phase);
  const host = usePlayground((state) => state.status?.host);
  const isPlaying = usePlayground(isTimeAdvancing);
  const isOff = usePlayground(isTransportOff);
  const isDetailed = !usePlayground(isSimple);
  const { session } = playground;
  const { manageRun } = session.can;
  const label = (manageRun ? strings.timeline : strings.served)[isPlaying ? 'pause' : 'play'];
  const pastHint = (manageRun ? strings.time : strings.served).pastHint;
  return (
    <div className="transport" role="group" aria-label={strings.timeline.playback} data-host={host}>
      <button
        type="button"
        className="btn play"
        disabled={isOff}
        onClick={() => (isPlaying ? session.pause() : session.play())}
        aria-label={label}
        title={phase === 'history' ? pastHint : manageRun ? label : strings.served.pauseHint}
        aria-keyshortcuts="Space"
      >
        <Icon name={isPlaying ? 'pause' : 'play'} size={14} />
        <span className="btn-word">{label}</span>
      </button>
      {manageRun && !isDetailed ? (
        <button
          type="button"
          className="btn next-event"
          disabled={isOff}
          onClick={() => session.playToNextStep()}
          aria-label={strings.story.pace.nextEvent}
          title={strings.story.pace.nextEventHint}
          aria-keyshortcuts="n"
        >
          <Icon name="next" size={14} />
          <span className="btn-word">{strings.story.pace.nextEvent}</span>
        </button>
      ) : null}
      {manageRun ? (
        <button
          type="button"
          className="btn ghost restart-run"
          disabled={isOff}
          onClick={() => restartRun(playground, strings)}
          aria-label={strings.time.startOver}
          title={strings.time.startOverHint}
        >
          <Icon name="restart" size={14} />
          <span className="btn-word">{strings.time.startOver}</span>
        </button>
      ) : null}
      {isDetailed ? (
        <>
          <IconButton
            icon="previous"
            className="ghost"
            label={strings.timeline.previous}
            isOff={isOff || !session.can.seek}
            onPress={() => session.stepToPreviousEvent(ANY_EVENT)}
            keys="p"
          />
          <IconButton
            icon="next"
            className="ghost"
            label={strings.timeline.next}
            isOff={isOff || (!manageRun && phase === 'playing')}
            onPress={() => session.stepToNextEvent(ANY_EVENT)}
            keys="n"
          />
          {manageRun ? <SpeedSelect /> : null}
          <BranchButtons />
        </>
      ) : null}
    </div>
  );
}

function SpeedSelect() {
  const { session } = usePage().playground;
  const strings = useStrings();
  const status = usePlayground((state) => state.status);
  const off = usePlayground(isTransportOff);
  return (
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
  );
}

function speedOf(text: string): Speed {
  return SPEEDS.find((speed) => String(speed) === text) ?? 1;
}
