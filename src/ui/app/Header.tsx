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
  const words = useStrings();
  return (
    <header className="top">
      <div className="logo">
        <Logo />
        <span className="logo-word" title={words.header.source}>
          {words.appName}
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
  const words = useStrings();
  const invariants = usePlayground((state) => state.view.invariants);
  const hasLoss = usePlayground((state) => state.view.lostRecordCount > 0);
  const isOldBug = usePlayground((state) => state.view.hasLostToOldBug);
  const keptFocus = usePreservedFocus();
  const holding = invariants.filter((row) => row.holds).length;
  const all = invariants.length;
  // No invariants are checked before the cluster runs.
  if (all === 0) return null;
  const ok = holding === all;
  const text = words.header.invariantsHold(holding, all);
  // "All checks pass" would seem to contradict lost records.
  const showsLoss = ok && hasLoss;
  const loss = isOldBug ? words.header.lossByOldBug : words.header.lossAllowed;
  const short = showsLoss ? loss : words.header.invariantsShort(holding, all);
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
      title={`${text}\n${words.header.invariantsHint}`}
    >
      <Icon name={ok ? (hasLoss ? 'warning' : 'shield') : 'shieldBroken'} size={14} />
      <span className="pill-long">{text}</span>
      <span className="pill-short">{short}</span>
    </button>
  );
}

function AddButtons() {
  const { playground } = usePage();
  const words = useStrings();
  return (
    <div className="seg add-buttons">
      <button
        type="button"
        onClick={() => setUiState(playground.store, { dialog: 'createTopic' })}
        aria-label={words.stage.add(words.stage.topic)}
      >
        <Icon name="plus" size={12} />
        {words.stage.topic}
      </button>
      <button
        type="button"
        onClick={() => setUiState(playground.store, { dialog: 'addBroker' })}
        aria-label={words.stage.add(words.stage.brokerWord)}
      >
        <Icon name="plus" size={12} />
        {words.stage.brokerWord}
      </button>
    </div>
  );
}

function TimingSegment() {
  const { playground } = usePage();
  const words = useStrings();
  const timing = usePlayground((state) => state.view.run.timing);
  return (
    <div className="seg timing" role="radiogroup" aria-label={words.header.timing}>
      {(['classroom', 'kafka'] as const).map((name) => (
        <button
          key={name}
          type="button"
          role="radio"
          aria-checked={timing === name}
          disabled={timing !== name && !playground.session.can.changeTiming}
          title={words.header.timingHint(words.timing[name])}
          onClick={() =>
            timing === name ? undefined : playground.openScenario(timingChoice(playground.store.getState(), name))
          }
        >
          {words.timing[name]}
        </button>
      ))}
    </div>
  );
}

function LanguageButton() {
  const { playground } = usePage();
  const words = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  return (
    <button
      type="button"
      className="btn ghost language"
      lang={language === 'en' ? 'ko' : 'en'}
      aria-label={words.language.switch}
      onClick={() => changePreferences(playground.store, { language: language === 'en' ? 'ko' : 'en' })}
    >
      {words.language.other}
    </button>
  );
}

function ThemeButton() {
  const { playground } = usePage();
  const words = useStrings();
  const theme = usePlayground((state) => state.preferences.theme);
  const label = theme === 'dark' ? words.theme.toLight : words.theme.toDark;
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
  const words = useStrings();
  return (
    <button
      type="button"
      className="btn lessons"
      onClick={() => setUiState(playground.store, { dialog: 'lessons' })}
      aria-label={words.lessons.title}
    >
      <Icon name="cap" size={15} />
      <span className="btn-word">{words.lessons.title}</span>
    </button>
  );
}

function ScenariosButton() {
  const { playground } = usePage();
  const words = useStrings();
  return (
    <button
      type="button"
      className="btn scenarios"
      onClick={() => setUiState(playground.store, { dialog: 'scenarios' })}
      aria-label={words.header.scenarios}
    >
      <Icon name="book" size={15} />
      <span className="btn-word">{words.header.scenarios}</span>
    </button>
  );
}

/** Toggles the side panel. */
function PanelButton() {
  const { playground } = usePage();
  const words = useStrings();
  const isOpen = useIsPanelOpen();
  const turn = (): void => setUiState(playground.store, { panelOpen: !isOpen });
  usePaletteHandle('panel', { isOn: isOpen, turn });
  return (
    <button
      type="button"
      className="btn icon panel-toggle"
      aria-label={words.panel.label}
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
  const words = useStrings();
  return (
    <button
      type="button"
      className="btn pri share"
      onClick={() => setUiState(playground.store, { dialog: 'share' })}
      aria-label={words.header.share}
    >
      <Icon name="share" size={15} />
      <span className="btn-word">{words.header.share}</span>
    </button>
  );
}
