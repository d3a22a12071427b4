import { isSimple } from '../../app/store/selectors.ts';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu } from '../components/MenuButton.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { useTimingActions } from './playback-actions.ts';
import { Timeline } from './Timeline.tsx';
import { Transport } from './Transport.tsx';
import { PaceMenu, PaceNote } from './PaceMenu.tsx';

/** The row below the stage, with the playback controls, the timeline and the pace or the timing. */
export function TimeBar() {
  const { manageRun } = usePage().playground.session.can;
  const hasPace = usePlayground(isSimple);
  return (
    <div className="time">
      <Transport />
      <Timeline />
      {manageRun && hasPace ? <PaceNote /> : null}
      {manageRun ? hasPace ? <PaceMenu /> : <TimingMenu /> : <HistoryNote />}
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

/** Restarts the run with another timing profile. */
function TimingMenu() {
  const strings = useStrings();
  const text = strings.timing[usePlayground((state) => state.view.run.timing)];
  const timings = useTimingActions();
  return (
    <ActionMenu className="btn timing-menu" label={strings.timeline.timing(text)} opens="up" actions={timings}>
      <Icon name="clock" size={14} />
      <span className="btn-word">{text}</span>
      <Icon name="chevronDown" size={10} />
    </ActionMenu>
  );
}
