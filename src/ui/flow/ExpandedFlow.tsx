import { showFlowOf, showView } from '../../app/store/panels.ts';
import { isAwaitingFirstView } from '../../app/store/selectors.ts';
import { expandedFlowSubject } from './flow-scope.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { SubjectPicker } from '../subject/SubjectPicker.tsx';
import { useDerived } from '../subject/use-subject.ts';
import { Flow } from './Flow.tsx';
import '../theme/inspector-tabs.css';

/** The message flow in place of the stage. It keeps its own subject, because a click on a message selects that message. */
export function ExpandedFlow({ hasHeading }: { readonly hasHeading: boolean }) {
  const { store } = usePage().playground;
  const { inspector, panel } = usePanelStrings();
  const subject = useDerived(expandedFlowSubject);
  if (usePlayground(isAwaitingFirstView)) return null;
  const picker = <SubjectPicker subject={subject} label={inspector.flowOf} onChoose={(to) => showFlowOf(store, to)} />;
  return (
    <div className="expanded-flow">
      {hasHeading ? (
        <header className="inspector-head">
          <b>{panel.tabs.flow}</b>
          {picker}
          <button type="button" className="btn low" onClick={() => showView(store, 'stage')}>
            <Icon name="cross" size={12} />
            {inspector.backToStage}
          </button>
        </header>
      ) : null}
      <Flow>{hasHeading ? null : picker}</Flow>
    </div>
  );
}
