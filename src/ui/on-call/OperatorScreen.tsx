import { useState } from 'react';
import { canClose } from '../../app/on-call/case-session.ts';
import { HINT_COUNT, type ActionName } from '../../lessons/on-call/attempt.ts';
import { Icon } from '../components/Icon.tsx';
import { RadioSwitch } from '../components/RadioSwitch.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useCase, useCaseState, useCaseSecond, useCaseDialog } from './use-case.ts';
import { clockOf } from './case-text.ts';
import { CaseHead } from './CaseHead.tsx';
import { AlertCard } from './AlertCard.tsx';
import { ACTION_NAMES, CaseActions } from './CaseActions.tsx';
import { ActionDialog } from './ActionDialog.tsx';
import { CauseDialog } from './CauseDialog.tsx';
import { RunbookDialog } from './RunbookDialog.tsx';
import { Dashboard, AllMetricsDialog } from './CaseMetrics.tsx';
import { CaseLogs } from './CaseLogs.tsx';
import { CaseTerminal } from './CaseTerminal.tsx';

type CaseDialog = ActionName | 'cause' | 'runbook' | 'metrics';

const TABS = ['metrics', 'logs', 'terminal', 'actions'] as const;
const WAIT_MS = 60_000;

/** Shows what an operator has: the alert, charts, logs, a terminal and a few actions. A phone shows one of them at a time. */
export function OperatorScreen({ isPhone }: { readonly isPhone: boolean }) {
  const { onCall: strings, code, timeline } = usePanelStrings();
  const { session } = useCase();
  const [dialog, showDialog] = useCaseDialog<CaseDialog>();
  const [tab, setTab] = useState<(typeof TABS)[number]>('metrics');
  const [target, setTarget] = useState<{ readonly atUs: number } | null>(null);
  const isPlaying = useCaseState((state) => state.isPlaying);
  const isEnding = useCaseState((state) => state.isEnding);
  const hasHints = useCaseState(({ hints }) => hints < HINT_COUNT);
  const hasAnswer = useCaseState(({ diagnosis }) => diagnosis !== null);
  const isClosable = useCaseState(canClose);
  const close = (): void => showDialog(null);
  const showHint = (): void => {
    setTab('actions');
    session.showHint();
  };
  const showLogsAt = (atMs: number): void => {
    setTab('logs');
    setTarget({ atUs: atMs * 1000 });
  };
  const run = (command: string): void => {
    close();
    setTab('terminal');
    session.terminal.run(command);
  };
  const opens = (id: CaseDialog, text: string) => ({ id, text, press: (): void => showDialog(id) });
  const play = {
    id: 'play',
    text: isPlaying ? timeline.pause : timeline.play,
    press: (): void => session.togglePlay(),
  };
  const wait = { id: 'wait', text: strings.wait, press: (): void => void session.wait(WAIT_MS) };
  const answer = opens('cause', hasAnswer ? strings.changeAnswer : strings.nameCause);
  const closeCase = { id: 'close', text: strings.closeCase, press: (): void => session.close() };
  usePaletteHandle('onCall', [
    play,
    wait,
    ...ACTION_NAMES.map((name) => opens(name, strings.actions[name])),
    opens('metrics', strings.allMetrics),
    opens('runbook', strings.runbook),
    { id: 'hint', text: code.hint, press: showHint },
    answer,
    ...(isClosable ? [closeCase] : []),
  ]);
  return (
    <main className="case" data-tab={isPhone ? tab : undefined}>
      <div className="case-side">
        <CaseHead />
        <AlertCard />
        {isPhone ? (
          <RadioSwitch
            className="case-tabs"
            label={strings.title}
            names={TABS}
            texts={strings.tabs}
            chosen={tab}
            onChoose={setTab}
          />
        ) : null}
        <CaseActions onChoose={showDialog} />
        <footer className="case-foot">
          <button type="button" className="btn" aria-disabled={!hasHints} onClick={showHint}>
            {code.hint}
          </button>
          <button type="button" className={isClosable ? 'btn' : 'btn pri'} disabled={isEnding} onClick={answer.press}>
            {answer.text}
          </button>
          {isClosable ? (
            <button type="button" className="btn pri" disabled={isEnding} onClick={closeCase.press}>
              {closeCase.text}
            </button>
          ) : null}
        </footer>
      </div>
      <div className="case-tools">
        <div className="case-bar">
          <h2>{strings.tabs.metrics}</h2>
          <p title={strings.system}>{strings.system}</p>
          <button type="button" className="case-link" onClick={() => showDialog('metrics')}>
            {strings.allMetrics}
            <Icon name="chevronRight" size={11} />
          </button>
          <CaseClock />
          <button type="button" className="btn" disabled={isEnding} onClick={play.press}>
            <Icon name={isPlaying ? 'pause' : 'play'} size={12} />
            {play.text}
          </button>
          <button type="button" className="btn" disabled={isEnding} onClick={wait.press}>
            <Icon name="clock" size={14} />
            {wait.text}
          </button>
        </div>
        <Dashboard onPick={showLogsAt} />
        <CaseLogs target={target} />
        <CaseTerminal onRunbook={() => showDialog('runbook')} />
      </div>
      {dialog === 'cause' ? <CauseDialog onDone={close} /> : null}
      {dialog === 'metrics' ? <AllMetricsDialog /> : null}
      {dialog === 'runbook' ? <RunbookDialog onRun={run} /> : null}
      {ACTION_NAMES.map((name) => (name === dialog ? <ActionDialog key={name} name={name} onDone={close} /> : null))}
    </main>
  );
}

function CaseClock() {
  return <time className="case-clock">{clockOf(useCaseSecond() * 1000)}</time>;
}
