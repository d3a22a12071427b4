import { showPanel } from '../../app/store/panels.ts';
import { setUiState, changePreferences } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { Icon, Logo } from '../components/Icon.tsx';
import { ViewSwitch } from '../flow/ViewSwitch.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { useIsPanelOpen } from '../panels/frame/use-docking.ts';
import { LegacyPill } from '../panels/LegacyBehaviours.tsx';
import { HelpMenu } from './HelpMenu.tsx';
import { timingChoice } from '../context/timing-choice.ts';

/** Shows the run's title, its invariant status and the global actions. */
export function Header() {
  const strings = useStrings();
  return (
    <header className="top">
      <div className="logo">
        <Logo />
        <span className="logo-word" title={strings.header.source}>
          {strings.appName}
        </span>
      </div>
      <RunTitle />
      <span className="spacer" />
      <InvariantsPill />
      <LegacyPill />
      <ViewSwitch />
      <AddButtons />
      <TimingSegment />
      <LanguageButton />
      <ThemeButton />
      <LessonsButton />
      <ScenariosButton />
      <ShareButton />
      <HelpMenu />
      <PanelButton />
    </header>
  );
}

function RunTitle() {
  const language = usePlayground((state) => state.preferences.language);
  const title = usePlayground((state) => state.view.run.title[state.preferences.language]);
  const facts = usePlayground((state) => state.view.run.facts);
  // The invariant status can make a long title wrap, so the title is remounted instead of shifted.
  const beside = usePlayground(
    ({ view }) =>
      `${view.invariants.filter((row) => row.holds).length} ${view.lostRecordCount > 0} ${view.hasLostToOldBug}`,
  );
  return (
    <div key={title + beside} className="crumb" lang={language}>
      <b>{title}</b>
      <span className="crumb-facts">{facts}</span>
    </div>
  );
}

export function InvariantsPill() {
  const { playground } = usePage();
  const strings = useStrings();
  const invariants = usePlayground((state) => state.view.invariants);
  const hasLoss = usePlayground((state) => state.view.lostRecordCount > 0);
  const isOldBug = usePlayground((state) => state.view.hasLostToOldBug);
  const keptFocus = usePreservedFocus();
  const holding = invariants.filter((row) => row.holds).length;
  const all = invariants.length;
  // No invariants are checked before the cluster runs.
  if (all === 0) return null;
  const ok = holding === all;
  const text = strings.header.invariantsHold(holding, all);
  // "All checks pass" would seem to contradict lost records.
  const showsLoss = ok && hasLoss;
  const loss = isOldBug ? strings.header.lossByOldBug : strings.header.lossAllowed;
  const short = showsLoss ? loss : strings.header.invariantsShort(holding, all);
  // Voice control users say the visible label, which may be either text.
  const name = `${text}, ${short}`;
  return (
    <button
      key={short}
      ref={keptFocus}
      type="button"
      className={showsLoss ? 'pill with-loss' : ok ? 'pill' : 'pill bad'}
      onClick={() => showPanel(playground.store, 'configs')}
      aria-label={name}
      title={`${text}\n${strings.header.invariantsHint}`}
    >
      <Icon name={ok ? (hasLoss ? 'warning' : 'shield') : 'shieldBroken'} size={14} />
      <span className="pill-long">{text}</span>
      <span className="pill-short">{short}</span>
    </button>
  );
}

function AddButtons() {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <div className="seg add-buttons">
      <button
        type="button"
        onClick={() => setUiState(playground.store, { dialog: 'createTopic' })}
        aria-label={strings.stage.add(strings.stage.topic)}
      >
        <Icon name="plus" size={12} />
        {strings.stage.topic}
      </button>
      <button
        type="button"
        onClick={() => setUiState(playground.store, { dialog: 'addBroker' })}
        aria-label={strings.stage.add(strings.stage.brokerWord)}
      >
        <Icon name="plus" size={12} />
        {strings.stage.brokerWord}
      </button>
    </div>
  );
}

function TimingSegment() {
  const { playground } = usePage();
  const strings = useStrings();
  const timing = usePlayground((state) => state.view.run.timing);
  return (
    <div className="seg timing" role="radiogroup" aria-label={strings.header.timing}>
      {(['classroom', 'kafka'] as const).map((name) => (
        <button
          key={name}
          type="button"
          role="radio"
          aria-checked={timing === name}
          disabled={timing !== name && !playground.session.can.changeTiming}
          title={strings.header.timingHint(strings.timing[name])}
          onClick={() =>
            timing === name ? undefined : playground.openScenario(timingChoice(playground.store.getState(), name))
          }
        >
          {strings.timing[name]}
        </button>
      ))}
    </div>
  );
}

function LanguageButton() {
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  return (
    <button
      type="button"
      className="btn ghost language"
      lang={language === 'en' ? 'ko' : 'en'}
      aria-label={strings.language.switch}
      onClick={() => changePreferences(playground.store, { language: language === 'en' ? 'ko' : 'en' })}
    >
      {strings.language.other}
    </button>
  );
}

function ThemeButton() {
  const { playground } = usePage();
  const strings = useStrings();
  const theme = usePlayground((state) => state.preferences.theme);
  const label = theme === 'dark' ? strings.theme.toLight : strings.theme.toDark;
  return (
    <button
      type="button"
      className="btn icon theme"
      aria-label={label}
      title={label}
      onClick={() => changePreferences(playground.store, { theme: theme === 'dark' ? 'light' : 'dark' })}
    >
      <Icon name={theme === 'dark' ? 'sun' : 'moon'} size={16} />
    </button>
  );
}

function LessonsButton() {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <button
      type="button"
      className="btn lessons"
      onClick={() => setUiState(playground.store, { dialog: 'lessons' })}
      aria-label={strings.lessons.title}
    >
      <Icon name="cap" size={15} />
      <span className="btn-word">{strings.lessons.title}</span>
    </button>
  );
}

function ScenariosButton() {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <button
      type="button"
      className="btn scenarios"
      onClick={() => setUiState(playground.store, { dialog: 'scenarios' })}
      aria-label={strings.header.scenarios}
    >
      <Icon name="book" size={15} />
      <span className="btn-word">{strings.header.scenarios}</span>
    </button>
  );
}

/** Toggles the side panel. */
function PanelButton() {
  const { playground } = usePage();
  const strings = useStrings();
  const isOpen = useIsPanelOpen();
  const turn = (): void => setUiState(playground.store, { panelOpen: !isOpen });
  usePaletteHandle('panel', { isOn: isOpen, turn });
  return (
    <button
      type="button"
      className="btn icon panel-toggle"
      aria-label={strings.panel.label}
      aria-expanded={isOpen}
      onClick={turn}
    >
      <Icon name="panel" size={16} />
    </button>
  );
}

/** Opens the share dialog. */
export function ShareButton() {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <button
      type="button"
      className="btn pri share"
      onClick={() => setUiState(playground.store, { dialog: 'share' })}
      aria-label={strings.header.share}
    >
      <Icon name="share" size={15} />
      <span className="btn-word">{strings.header.share}</span>
    </button>
  );
}
