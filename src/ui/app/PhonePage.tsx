import { useMemo, useRef, useState } from 'react';
import { showView } from '../../app/store/panels.ts';
import {
  setUiState,
  changePreferences,
  type PanelName,
  type PlaygroundState,
  type UiState,
} from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import { Icon, Logo } from '../components/Icon.tsx';
import type { IconName } from '../components/icons.ts';
import { MenuButton } from '../components/MenuButton.tsx';
import { Narrator } from '../narrator/Narrator.tsx';
import { PanelContent } from '../panels/frame/PanelContent.tsx';
import { panelText } from '../panels/frame/panel-text.ts';
import { PANEL_ORDER, useOpenPanel } from '../panels/frame/use-docking.ts';
import { LegacyPill } from '../panels/LegacyBehaviours.tsx';
import { LegendPortalContext } from '../stage/Legend.tsx';
import { Stage } from '../stage/Stage.tsx';
import { ComparedBranch } from '../timeline/ComparedBranch.tsx';
import { PastBar } from '../timeline/PastBar.tsx';
import { Timeline } from '../timeline/Timeline.tsx';
import { Transport } from '../timeline/Transport.tsx';
import { InvariantsPill, ShareButton } from './Header.tsx';
import { LessonPanel } from '../lessons/lazy-chunks.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { MemoryBanner, LinkVerificationBanner } from './RunStates.tsx';
import { WhyPanel } from '../panels/frame/parts.ts';

type PhonePart = PlaygroundState['uiState']['phonePart'];

/** The phone layout, which shows one view at a time with large touch targets. */
export function PhonePage() {
  const part = usePlayground(visiblePhoneView);
  const hasLesson = usePlayground((state) => state.uiState.lesson !== null);
  const hasLeft = usePlayground((state) => state.uiState.hasLeft);
  const isAsked = usePlayground((state) => state.why !== null);
  const [legendPlace, setLegendPlace] = useState<HTMLElement | null>(null);
  return (
    <div className={hasLeft ? 'app phone with-left' : part === 'files' ? 'app phone with-files' : 'app phone'}>
      <PhoneHeader onLegendPlace={setLegendPlace} />
      {hasLesson ? <LessonPanel /> : null}
      <PartitionPicks />
      <main className="main">
        <MemoryBanner />
        <LinkVerificationBanner />
        <PastBar />
        {part === 'stage' ? (
          <PhoneStage legendPlace={legendPlace} />
        ) : part === 'flow' || part === 'files' ? (
          <PanelContent panel={part} isPhone />
        ) : (
          <div key={part} className="phone-panel">
            <PanelContent panel={part} isPhone />
          </div>
        )}
        {isAsked ? <WhyPanel /> : null}
      </main>
      <Narrator />
      <div className="time">
        <Transport />
        <Timeline />
      </div>
      <PhoneNav />
    </div>
  );
}

function PhoneStage({ legendPlace }: { readonly legendPlace: HTMLElement | null }) {
  return (
    <div className="futures">
      <LegendPortalContext value={legendPlace}>
        <Stage />
      </LegendPortalContext>
      <ComparedBranch />
    </div>
  );
}

/** Returns the visible view, falling back to the stage once Files is closed. */
function visiblePhoneView({ uiState }: PlaygroundState): PhonePart {
  return uiState.phonePart === 'files' && uiState.files === null ? 'stage' : uiState.phonePart;
}

interface HeaderProps {
  readonly onLegendPlace: (place: HTMLElement | null) => void;
}

function PhoneHeader({ onLegendPlace }: HeaderProps) {
  // A lesson shows its own title below the header.
  const title = usePlayground((state) =>
    state.uiState.lesson === null ? state.view.run.title[state.preferences.language] : 'highwater',
  );
  const hasOtherRules = usePlayground((state) => Object.keys(state.view.run.features).length > 0);
  return (
    <header className="top">
      <div className="logo">
        <Logo />
        <span className={title.length > 30 || hasOtherRules ? 'phone-title long' : 'phone-title'}>{title}</span>
      </div>
      <span className="spacer" />
      <InvariantsPill />
      <LegacyPill />
      <ShareButton />
      <MoreMenu onLegendPlace={onLegendPlace} />
    </header>
  );
}

interface MoreItem {
  readonly icon: IconName;
  readonly text: string;
  readonly isOff?: boolean;
  readonly press: () => void;
}

/** The menu of actions that have their own buttons in the wide layout. */
function MoreMenu({ onLegendPlace }: HeaderProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const preferences = usePlayground((state) => state.preferences);
  const canUndo = usePlayground((state) => state.time.canUndo);
  const canRedo = usePlayground((state) => state.time.canRedo);
  const branchCount = usePlayground((state) => state.time.branches.length);
  const isBusy = usePlayground(({ phase }) => phase === 'loading' || phase === 'failed' || phase === 'branching');
  const hasStage = usePlayground((state) => visiblePhoneView(state) === 'stage');
  const [hasLegend, setHasLegend] = useState(false);
  const menu = useRef<HTMLDetailsElement>(null);
  const turn = (): void => {
    menu.current?.toggleAttribute('open', !hasLegend);
    setHasLegend(!hasLegend);
  };
  usePaletteHandle('phone', { legend: hasStage ? { isOn: hasLegend, turn } : null });
  const { session } = playground;
  const opens = (dialog: UiState['dialog']) => (): void => setUiState(playground.store, { dialog });
  const ofTime: readonly MoreItem[] = [
    { icon: 'undo', text: strings.time.undo, isOff: isBusy || !canUndo, press: () => session.undo() },
    { icon: 'redo', text: strings.time.redo, isOff: isBusy || !canRedo, press: () => session.redo() },
    {
      icon: 'branch',
      text: strings.time.branchCount(branchCount),
      isOff: isBusy,
      press: opens('branches'),
    },
  ];
  const items: readonly MoreItem[] = [
    ...(session.can.seek ? ofTime : []),
    { icon: 'cap', text: strings.lessons.title, press: opens('lessons') },
    { icon: 'book', text: strings.header.scenarios, press: opens('scenarios') },
    { icon: 'clock', text: strings.runs.title, press: opens('recentRuns') },
    {
      icon: 'open',
      text: strings.sharing.openOwn,
      press: () => setUiState(playground.store, { dialog: 'open', given: '' }),
    },
    { icon: 'save', text: strings.sharing.saveInstead, press: opens('save') },
    { icon: 'plus', text: strings.stage.topic, press: opens('createTopic') },
    { icon: 'plus', text: strings.stage.producer, press: opens('addProducer') },
    { icon: 'plus', text: strings.stage.consumer, press: opens('addConsumer') },
    { icon: 'plus', text: strings.stage.brokerWord, press: opens('addBroker') },
    { icon: 'search', text: strings.palette.title, press: opens('palette') },
    { icon: 'book', text: strings.glossary.title, press: opens('glossary') },
    { icon: 'layers', text: strings.codecs.title, press: opens('compareCodecs') },
    { icon: 'antenna', text: strings.menu.send, press: opens('produce') },
    {
      icon: preferences.theme === 'dark' ? 'sun' : 'moon',
      text: preferences.theme === 'dark' ? strings.theme.toLight : strings.theme.toDark,
      press: () => changePreferences(playground.store, { theme: preferences.theme === 'dark' ? 'light' : 'dark' }),
    },
    {
      icon: 'eye',
      text: preferences.projector === true ? strings.theme.withoutProjector : strings.theme.toProjector,
      press: () => changePreferences(playground.store, { projector: preferences.projector !== true }),
    },
    {
      icon: 'info',
      text: strings.language.other,
      press: () => changePreferences(playground.store, { language: preferences.language === 'en' ? 'ko' : 'en' }),
    },
  ];
  return (
    <details
      ref={menu}
      className="more"
      onToggle={({ currentTarget }) => setHasLegend(hasLegend && currentTarget.open)}
    >
      <summary className="btn icon" aria-label={strings.header.more}>
        <Icon name="dots" size={17} />
      </summary>
      <div className="more-items">
        {hasStage ? (
          <button
            type="button"
            className="menu-item"
            aria-expanded={hasLegend}
            onClick={() => setHasLegend(!hasLegend)}
          >
            <Icon name="info" size={15} />
            <span>{strings.stage.legend.label}</span>
          </button>
        ) : null}
        {hasLegend ? <div ref={onLegendPlace} /> : null}
        {items.map((item) => (
          <button
            key={item.text}
            type="button"
            className="menu-item"
            disabled={item.isOff}
            onClick={(event) => {
              event.currentTarget.closest('details')?.removeAttribute('open');
              item.press();
            }}
          >
            <Icon name={item.icon} size={15} />
            <span>{item.text}</span>
          </button>
        ))}
      </div>
    </details>
  );
}

function PartitionPicks() {
  const { playground } = usePage();
  const strings = useStrings();
  const partitions = usePlayground((state) => state.view.partitions);
  const focus = usePlayground(focusKey);
  // Internal topics come last.
  const inOrder = useMemo(
    () => partitions.toSorted((a, b) => Number(a.topic.startsWith('__')) - Number(b.topic.startsWith('__'))),
    [partitions],
  );
  return (
    <div className="picks" role="radiogroup" aria-label={strings.phone.partitions}>
      {inOrder.map((row) => (
        <button
          key={row.key}
          type="button"
          role="radio"
          aria-checked={row.key === focus}
          className="pill"
          onClick={() => setUiState(playground.store, { chosenPartition: row.key })}
        >
          {row.key}
        </button>
      ))}
    </div>
  );
}

/** The navigation bar has space for these four and a menu. */
const PARTS = ['stage', 'lens', 'flow', 'events'] as const;
const OVERFLOW_PANELS = PANEL_ORDER.filter((panel) => !PARTS.some((part) => part === panel));
const ICONS: Readonly<Record<'stage' | PanelName, IconName>> = {
  stage: 'layers',
  flow: 'move',
  lens: 'search',
  clients: 'people',
  metrics: 'chart',
  events: 'list',
  details: 'info',
  znodes: 'tree',
  controller: 'hexagon',
  states: 'branch',
  configs: 'gear',
  files: 'disk',
};

function PhoneNav() {
  const { playground } = usePage();
  const strings = useStrings();
  const current = usePlayground(visiblePhoneView);
  const openPanel = useOpenPanel();
  const isInRest = OVERFLOW_PANELS.some((panel) => panel === current);
  return (
    <nav className="nav" aria-label={strings.phone.nav}>
      {PARTS.map((part) => (
        <button
          key={part}
          type="button"
          aria-current={part === current ? 'page' : undefined}
          onClick={() => (part === 'stage' ? showView(playground.store, part) : openPanel(part))}
        >
          <Icon name={ICONS[part]} size={20} />
          {part === 'stage' ? strings.phone.stage : panelText(strings, part)}
        </button>
      ))}
      <MenuButton
        className={isInRest ? 'current' : ''}
        opens="up"
        choices={OVERFLOW_PANELS.map((id) => ({
          id,
          icon: ICONS[id],
          text: panelText(strings, id),
          isChosen: id === current,
        }))}
        onChoose={openPanel}
      >
        <Icon name="dots" size={20} />
        {strings.panels.more}
      </MenuButton>
    </nav>
  );
}
