import { showFlowOf, showView } from '../../app/store/panels.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey, isAwaitingFirstView } from '../../app/store/selectors.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { SubjectPicker } from '../panels/inspector/SubjectPicker.tsx';
import { useDerived } from '../panels/inspector/use-subject.ts';
import { Flow } from './Flow.tsx';
import '../theme/inspector-tabs.css';

/** The message flow in place of the stage. It keeps its own subject, because a click on a message selects that message. */
export function ExpandedFlow({ hasHeading }: { readonly hasHeading: boolean }) {
  const { store } = usePage().playground;
  const { inspector } = usePanelStrings();
  const subject = useDerived(subjectOf);
  if (usePlayground(isAwaitingFirstView)) return null;
  const picker = <SubjectPicker subject={subject} label={inspector.flowOf} onChoose={(to) => showFlowOf(store, to)} />;
  return (
    <div className="expanded-flow">
      {hasHeading ? (
        <header className="inspector-head">
          {picker}
          <button type="button" className="btn low" onClick={() => showView(store, 'stage')}>
            <Icon name="cross" size={12} />
            {inspector.backToStage}
          </button>
        </header>
      ) : null}
      <Flow subject={subject}>{hasHeading ? null : picker}</Flow>
    </div>
  );
}

function subjectOf(state: PlaygroundState): Selected | null {
  const { flowOf, flow } = state.uiState;
  const key = flow.allPartitions ? null : focusKey(state);
  return flowOf ?? (key === null ? null : { kind: 'partition', key });
}
