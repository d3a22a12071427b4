import { isSimple } from '../../app/store/selectors.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu } from '../components/MenuButton.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { useTimingActions } from './playback-actions.ts';
import { Timeline } from './Timeline.tsx';
import { Transport } from './Transport.tsx';

/** The row below the stage, with the playback controls, the timeline and the timing menu. */
export function TimeBar() {
  const strings = useStrings();
  const { manageRun } = usePage().playground.session.can;
  const hasNote = usePlayground((state) => isSimple(state) && state.view.run.timing === 'classroom');
  return (
    <div className="time">
      <Transport />
      <Timeline />
      {hasNote ? <p className="timing-note">{strings.timeline.stretched}</p> : null}
      {manageRun ? <TimingMenu /> : <HistoryNote />}
    </div>
  );
}

/** Shows how far back the past of a served cluster can be inspected. */
function HistoryNote() {
  const { history, historyHint } = useStrings().served;
  const startUs = usePlayground(({ status }) => status?.served?.historyStartUs);
  return startUs === undefined ? null : (
    <p className="history-note" title={historyHint}>
      {history(clockText(startUs, 'seconds'))}
    </p>
  );
}

/** Selects the timing. In Simple it also selects the playback speed. */
function TimingMenu() {
  const { session } = usePage().playground;
  const strings = useStrings();
  const name = strings.timing[usePlayground((state) => state.view.run.timing)];
  const current = usePlayground((state) => state.status?.speed ?? 1);
  const hasSpeeds = usePlayground(isSimple);
  const timings = useTimingActions();
  const speeds = (hasSpeeds ? SPEEDS : []).map((speed, i) => ({
    ...(i === 0 ? { heading: strings.timeline.speed } : {}),
    text: strings.timeline.speedOf(String(speed)),
    isChosen: speed === current,
    press: () => session.setSpeed(speed),
  }));
  const text = hasSpeeds && current !== 1 ? `${name}, ${strings.timeline.speedOf(String(current))}` : name;
  return (
    <ActionMenu
      className="btn timing-menu"
      label={strings.timeline.timing(text)}
      opens="up"
      actions={[...timings, ...speeds]}
    >
      <Icon name="clock" size={14} />
      <span className="btn-word">{text}</span>
      <Icon name="chevronDown" size={10} />
    </ActionMenu>
  );
}
