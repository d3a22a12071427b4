import { Tabs } from '@base-ui/react/tabs';
import type { MouseEvent } from 'react';
import { menuOf } from '../../../app/store/menus-and-dialogs.ts';
import { closeInspector, showTab, showView } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { inspect } from '../../../app/store/selection.ts';
import { isAwaitingFirstView } from '../../../app/store/selectors.ts';
import type { InspectorTab, Selected } from '../../../scenario/links/view-state.ts';
import { Icon } from '../../components/Icon.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { RadioSwitch } from '../../components/RadioSwitch.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { EventsPanel } from '../EventsPanel.tsx';
import { ConfigsPanel, Flow, LogsPanel, MetricsPanel } from './lazy-contents.ts';
import { focusOn } from '../../subject/focus-on.ts';
import { Overview } from './Overview.tsx';
import { SubjectPicker } from '../../subject/SubjectPicker.tsx';
import { exists } from '../../subject/subjects.ts';
import { useInspected } from '../../subject/use-subject.ts';
import '../../theme/inspector-tabs.css';

const TABS = ['overview', 'configs', 'metrics', 'events', 'flow'] as const;
const EVENTS_OR_LOGS = ['events', 'logs'] as const;

/** The Inspector's heading and tabs. Only the open tab is rendered. */
export function InspectorTabs() {
  const { store } = usePage().playground;
  const strings = usePanelStrings();
  const subject = useInspected();
  const tab = usePlayground(({ uiState }) => uiState.inspector ?? 'overview');
  const isWaiting = usePlayground(isAwaitingFirstView);
  const value = tab === 'logs' ? 'events' : tab;
  return (
    <Tabs.Root className="inspector" value={value} onValueChange={(next: InspectorTab) => showTab(store, next)}>
      <Heading subject={subject} tab={tab} />
      <Tabs.List className="inspector-tabs" aria-label={strings.panel.label} activateOnFocus>
        {TABS.map((name) => (
          <Tabs.Tab key={name} value={name}>
            {strings.panel.tabs[name]}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel key={`${value} ${JSON.stringify(subject)}`} value={value} className="tab-panel" data-tab={tab}>
        {value === 'events' ? (
          <RadioSwitch
            className="events-or-logs"
            label={strings.inspector.eventsOrLogs}
            names={EVENTS_OR_LOGS}
            texts={strings.panel.tabs}
            chosen={tab === 'logs' ? 'logs' : 'events'}
            onChoose={(name) => showTab(store, name)}
          />
        ) : null}
        {isWaiting ? null : <TabContent subject={subject} tab={tab} />}
      </Tabs.Panel>
    </Tabs.Root>
  );
}

interface TabProps {
  readonly subject: Selected | null;
  readonly tab: InspectorTab;
}

function Heading({ subject, tab }: TabProps) {
  const { store } = usePage().playground;
  const { inspector } = usePanelStrings();
  const owner = subject?.kind === 'message' ? null : subject;
  const hasMenu = usePlayground(({ view }) => owner !== null && exists(view, owner));
  const coversLesson = usePlayground(({ uiState }) => uiState.hasLeft && uiState.lesson !== null);
  const openMenu = ({ currentTarget }: MouseEvent): void => {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    focusOn(store, subject);
    if (owner !== null) setUiState(store, { menu: menuOf(owner, { x: left, y: bottom }) });
  };
  const choose = (chosen: Selected | null): void => {
    focusOn(store, chosen);
    inspect(store, chosen, tab);
  };
  return (
    <header className="inspector-head">
      <SubjectPicker subject={subject} label={inspector.choose} onChoose={choose} />
      {hasMenu ? (
        <button
          type="button"
          className="btn icon ghost small"
          aria-label={inspector.actions}
          title={inspector.actions}
          aria-haspopup="menu"
          onClick={openMenu}
        >
          <Icon name="dots" size={15} />
        </button>
      ) : null}
      <IconButton
        icon="cross"
        size="small"
        className="ghost"
        label={inspector.close}
        onPress={() => closeInspector(store)}
      />
      {coversLesson ? (
        <button type="button" className="link back-to-lesson" onClick={() => closeInspector(store)}>
          {inspector.backToLesson}
        </button>
      ) : null}
    </header>
  );
}

function TabContent({ subject, tab }: TabProps) {
  const { store } = usePage().playground;
  const { inspector } = usePanelStrings();
  const isThere = usePlayground(({ view }) => exists(view, subject));
  const isLoading = usePlayground(({ phase }) => phase === 'loading');
  // The events and log lines of a deleted thing remain.
  if (tab === 'events' && subject?.kind !== 'message') return <EventsPanel subject={subject} />;
  if (tab === 'logs' && subject?.kind !== 'message') return <LogsPanel subject={subject} />;
  if (!isThere) return isLoading ? null : <Nothing text={inspector.absent} tab={tab} />;
  if (tab === 'overview') return <Overview subject={subject} />;
  if (tab === 'flow')
    return (
      <Flow subject={subject}>
        <button type="button" className="btn low" onClick={() => showView(store, 'flow')}>
          <Icon name="whole" size={12} />
          {inspector.expand}
        </button>
      </Flow>
    );
  if (subject?.kind === 'message') return <Nothing text={inspector.onlyOverview} tab={tab} />;
  if (tab === 'metrics') return <MetricsPanel subject={subject} />;
  return <ConfigsPanel subject={subject} fallback={<Nothing text={inspector.noConfigs} tab={tab} />} />;
}

/** Says why a tab is empty, and offers the whole cluster instead. */
function Nothing({ text, tab }: { readonly text: string; readonly tab: InspectorTab }) {
  const { store } = usePage().playground;
  const { inspector } = usePanelStrings();
  return (
    <p className="empty">
      {text}{' '}
      <button type="button" className="link" onClick={() => inspect(store, null, tab)}>
        {inspector.showCluster}
      </button>
    </p>
  );
}
