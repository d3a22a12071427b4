import type { ReactNode } from 'react';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { BranchButtons } from './BranchButtons.tsx';
import { PastBar } from './PastBar.tsx';
import { Timeline } from './Timeline.tsx';
import { Transport } from './Transport.tsx';
import { PaceMenu, PaceNote, SlowNote } from './PaceMenu.tsx';

/** The row below the stage, with the playback controls, the timeline and the pace. */
export function TimeBar({ children }: { readonly children?: ReactNode }) {
  const { manageRun } = usePage().playground.session.can;
  return (
    <div className="time">
      <Transport />
      <Timeline />
      <BranchButtons />
      <PastBar />
      {manageRun ? <PaceNote /> : <HistoryNote />}
      {manageRun ? <PaceMenu /> : null}
      <SlowNote />
      {children}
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
