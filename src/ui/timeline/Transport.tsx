import { isTimeAdvancing, isFirstScreen } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { isTransportOff, nextEvent, previousEvent, restartRun } from './playback-actions.ts';

/** The playback controls. */
export function Transport() {
  const { playground } = usePage();
  const strings = useStrings();
  const phase = usePlayground((state) => state.phase);
  const host = usePlayground((state) => state.status?.host);
  const isPlaying = usePlayground(isTimeAdvancing);
  const isOff = usePlayground(isTransportOff);
  const hasPrevious = !usePlayground(isFirstScreen) && playground.session.can.seek;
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
      {hasPrevious ? (
        <IconButton
          icon="previous"
          className="previous-event"
          label={strings.timeline.previous}
          isOff={isOff}
          onPress={() => previousEvent(playground)}
          keys="p"
        />
      ) : null}
      <button
        type="button"
        className="btn next-event"
        disabled={isOff || (!manageRun && phase === 'playing')}
        onClick={() => nextEvent(playground)}
        aria-label={strings.story.pace.nextEvent}
        title={strings.story.pace.nextEventHint}
        aria-keyshortcuts="n"
      >
        <Icon name="next" size={14} />
        <span className="btn-word">{strings.story.pace.nextEvent}</span>
      </button>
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
    </div>
  );
}
