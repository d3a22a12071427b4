import type { Evidence, EvidenceSource } from '../../app/on-call/read-evidence.ts';
import { DIAGNOSES } from '../../lessons/on-call/diagnoses.ts';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { LogLines } from '../logs/LogLines.tsx';
import { useCase, useCaseState, useCaseDialog } from './use-case.ts';
import { clockOf } from './case-text.ts';
import { MetricChart } from './MetricChart.tsx';

/** Lists what pointed to the cause and what ruled out the others. Each link opens its source as it was then. */
export function EvidenceList() {
  const strings = usePanelStrings().debrief;
  const inLanguage = useLocalize();
  const { session, stage } = useCase();
  const evidence = useCaseState((state) => state.evidence);
  const [opened, showDialog] = useCaseDialog<Evidence>();
  const open = (one: Evidence): void => {
    showDialog(one);
    void stage?.show(one.atMs);
  };
  if (evidence === null) return <p className="case-note">{strings.reading}</p>;
  return (
    <>
      <ul className="debrief-evidence">
        {evidence.map((one) => (
          <li key={one.causeId} data-cause={one.isCause}>
            <Icon name={one.isCause ? 'check' : 'cross'} size={13} />
            <b>{strings[one.isCause ? 'cause' : 'ruledOut'](inLanguage(DIAGNOSES[one.diagnosis].label))}</b>
            <button type="button" className="case-link" onClick={() => open(one)}>
              {strings.sources[one.shown.source]}
              <Icon name="chevronRight" size={11} />
            </button>
            <p>{inLanguage(one.text)}</p>
          </li>
        ))}
        <li>
          <Icon name="info" size={13} />
          <b>{strings.harmless(clockOf(session.plan.distractionMs))}</b>
          <p>{inLanguage(session.plan.distraction.text)}</p>
        </li>
      </ul>
      {opened === null ? null : (
        <Modal
          help="learn/on-call"
          title={strings.sourceAt(strings.sources[opened.shown.source], clockOf(opened.atMs))}
        >
          <p className="note">{inLanguage(opened.text)}</p>
          <div className="case-source case-wide">
            <Source shown={opened.shown} />
          </div>
        </Modal>
      )}
    </>
  );
}

function Source({ shown }: { readonly shown: EvidenceSource }) {
  const strings = usePanelStrings().debrief;
  if (shown.source === 'chart') return <MetricChart chart={shown.chart} shows="total" />;
  if (shown.source === 'terminal')
    return (
      <pre className="case-code" lang="en" tabIndex={0}>
        {[`$ ${shown.line}`, ...shown.output].join('\n')}
      </pre>
    );
  return (
    <div className="case-logs">
      <p className="logs-bar">{strings.searched(shown.query.find)}</p>
      <LogLines page={shown.page} query={shown.query} />
    </div>
  );
}
