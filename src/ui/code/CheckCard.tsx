import { useEffect, useRef, useState } from 'react';
import type { CheckState } from '../../app/code/exercise-session.ts';
import type { CaseResult, CheckReport, CheckRow } from '../../lessons/code/check-result.ts';
import { Icon } from '../components/Icon.tsx';
import type { IconName } from '../components/icons.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { HandInButton } from '../lessons/HandIn.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { FailureSteps } from './FailureSteps.tsx';
import { useCheckTexts, useExercise, useExerciseState } from './use-exercise.ts';

const ICONS: Readonly<Record<CheckRow['outcome'], IconName>> = {
  passed: 'check',
  failed: 'cross',
  inconclusive: 'info',
  notTried: 'minus',
  notApplicable: 'minus',
};

/** Shows what the check will try, its progress, or its report. */
export function CheckCard() {
  const strings = usePanelStrings().code.check;
  const texts = useCheckTexts();
  const check = useExerciseState((state) => state.check);
  const card = useRef<HTMLElement>(null);
  const shownPhase = useRef(check.phase);
  useEffect(() => {
    if (check.phase !== 'none' && check.phase !== shownPhase.current)
      card.current?.scrollIntoView({ block: 'nearest' });
    shownPhase.current = check.phase;
  }, [check.phase]);
  const outcome = check.phase === 'done' ? check.report.outcome : null;
  const titles = { none: strings.willTry, running: strings.running, error: strings.failed };
  const title = check.phase === 'done' ? texts.verdict[check.report.outcome] : titles[check.phase];
  return (
    <section ref={card} className="code-card code-check" aria-label={strings.start} data-outcome={outcome}>
      <header>
        <Icon name={outcome === 'passed' ? 'check' : outcome === null ? 'shield' : 'warning'} size={15} />
        <h3>{title}</h3>
      </header>
      <span className="sr-only" role="status">
        {check.phase === 'none' ? '' : title}
      </span>
      {check.phase === 'done' ? <Report report={check.report} /> : <Plan check={check} />}
    </section>
  );
}

function Plan({ check }: { readonly check: Exclude<CheckState, { phase: 'done' }> }) {
  const strings = usePanelStrings().code.check;
  const texts = useCheckTexts();
  const { faults } = useExercise().exercise;
  if (check.phase === 'error') return <p className="code-missing">{check.message}</p>;
  const progress =
    check.phase === 'running' && check.caseCount !== null ? { value: check.playedCount, max: check.caseCount } : null;
  return (
    <>
      <ul className="code-tried">
        {(['none', ...faults] as const).map((kind) => (
          <li key={kind}>
            <Icon name="minus" size={13} />
            {texts.row[kind]}
          </li>
        ))}
      </ul>
      {check.phase === 'none' ? (
        <p className="code-aside">{strings.judges}</p>
      ) : (
        <label className="code-aside code-progress">
          <progress value={progress?.value ?? 0} max={progress?.max ?? 1} />
          {progress === null ? strings.planning : strings.progress(progress.value, progress.max)}
        </label>
      )}
    </>
  );
}

function Report({ report }: { readonly report: CheckReport }) {
  const texts = useCheckTexts();
  const [example, setExample] = useState(report.example);
  const hasChoice = report.rows.filter((row) => row.example !== null).length > 1;
  return (
    <>
      <ul className="code-tried">
        {report.rows.map((row) => (
          <li key={row.kind} data-outcome={row.outcome}>
            <Icon name={ICONS[row.outcome]} size={13} />
            {texts.row[row.kind]}
            {hasChoice && row.example !== null ? (
              <button type="button" aria-pressed={row.example === example} onClick={() => setExample(row.example)}>
                {texts.rowOutcome(row)}
              </button>
            ) : (
              <span>{texts.rowOutcome(row)}</span>
            )}
          </li>
        ))}
      </ul>
      {example === null ? null : <Example result={example} />}
      {report.outcome === 'passed' ? <Passed caseCount={report.checked.length} /> : null}
    </>
  );
}

function Example({ result }: { readonly result: CaseResult }) {
  const strings = usePanelStrings().code.check;
  const texts = useCheckTexts();
  const session = useExercise();
  const { fault, violation, steps } = result;
  return (
    <div className="code-inset">
      <header>
        <h4>{texts.fault(fault)}</h4>
        <button type="button" className="btn" onClick={() => void session.playCase(result)}>
          <Icon name="play" size={12} />
          {strings.playCase}
        </button>
      </header>
      {violation === null ? <p>{texts.inconclusive(result)}</p> : <FailureSteps steps={steps} violation={violation} />}
    </div>
  );
}

function Passed({ caseCount }: { readonly caseCount: number }) {
  const { code, lessons } = usePanelStrings();
  const texts = useCheckTexts();
  const inLanguage = useLocalize();
  const { lesson, exercise } = useExercise();
  return (
    <>
      <p className="code-aside">{texts.tried(caseCount)}</p>
      <div className="code-inset">
        <header>
          <h4>{code.check.whyItWorks}</h4>
          <HandInButton className="btn" />
        </header>
        <p>{inLanguage(exercise.explanation)}</p>
        {lesson.remember.en === '' ? null : (
          <p>
            <b>{lessons.remember}:</b> {inLanguage(lesson.remember)}
          </p>
        )}
      </div>
      {lesson.simplified === undefined ? null : (
        <p className="code-aside">
          {lessons.simplified}: {inLanguage(lesson.simplified)}
        </p>
      )}
    </>
  );
}
