import { showChecks } from '../../app/store/panels.ts';
import type { PageActionId } from '../actions/page-actions.ts';
import { useAction } from '../actions/use-action.ts';
import { isInvestigating, isDefaultCluster, isBreakItOpen } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { Icon, Logo } from '../components/Icon.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { LegacyPill } from '../panels/LegacyBehaviours.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { BootstrapServers } from './ServedStatus.tsx';
import { LevelBar } from '../stage/frame/LevelBar.tsx';
import { HelpLink } from '../components/HelpLink.tsx';

/** Shows the product's name, the main navigation and the global actions. */
export function Header() {
  const strings = useStrings();
  const showsRun = !usePlayground(isInvestigating);
  const hasStage = !usePlayground(isBreakItOpen) && showsRun;
  const hasTitle = !usePlayground((state) => isDefaultCluster(state) || state.uiState.onCall !== null);
  return (
    <header className="top">
      <Brand />
      <nav className="top-nav" aria-label={strings.header.navigation}>
        <NavButton id="lessons" />
        <NavButton id="newCluster" />
        <BreakItLink />
      </nav>
      {hasTitle ? <RunTitle /> : null}
      <BootstrapServers />
      <span className="spacer" />
      {hasStage ? <LevelBar /> : null}
      <span className="spacer" />
      <LegacyPill />
      <HelpLink page="index" />
      <ShareButton />
      <MoreMenu />
    </header>
  );
}

export function Brand() {
  const strings = useStrings();
  const modeStrings = useModeStrings();
  return (
    <div className="logo" title={modeStrings.source}>
      <Logo />
      <span className="logo-word">{strings.appName}</span>
    </div>
  );
}

function NavButton({ id }: { readonly id: PageActionId }) {
  const { text, isAvailable, press } = useAction(id);
  return isAvailable ? (
    <button type="button" className="btn ghost" onClick={press}>
      {text}
    </button>
  ) : null;
}

/** Switches between the stage and "Try to break it". Where space is short, only the icon is shown. */
function BreakItLink() {
  const { icon, text, isAvailable, press } = useAction('breakIt');
  const isOpen = usePlayground(isBreakItOpen);
  return isAvailable ? (
    <button
      type="button"
      className="btn ghost break-it-link"
      aria-label={text}
      title={text}
      aria-current={isOpen ? 'page' : undefined}
      onClick={press}
    >
      <Icon name={icon} size={15} />
      <span className="btn-word">{text}</span>
    </button>
  ) : null;
}

export function RunTitle() {
  const language = usePlayground((state) => state.preferences.language);
  const title = usePlayground((state) => state.view.run.title[state.preferences.language]);
  // External clients choose their own acks.
  const facts = usePlayground(({ view, status }) => (status?.host === 'served' ? '' : view.run.facts));
  return (
    <div key={title} className="crumb" lang={language}>
      <b title={title}>{title}</b>
      <span className="crumb-facts">{facts}</span>
    </div>
  );
}

/** Warns about a violated invariant or lost records. It renders nothing while there are none. */
export function InvariantsPill() {
  const { playground } = usePage();
  const strings = useStrings().header;
  const all = usePlayground(({ view }) => view.invariants.length);
  const failing = usePlayground(({ view }) => view.invariants.filter((row) => !row.holds).length);
  const hasLoss = usePlayground((state) => state.view.lostRecordCount > 0);
  const isOldBug = usePlayground((state) => state.view.hasLostToOldBug);
  const hasRealClients = usePlayground((state) => state.view.externals.length > 0);
  const preservedFocus = usePreservedFocus();
  if (failing === 0 && !hasLoss) return null;
  const allowedLoss = hasRealClients ? strings.loss : strings.lossAllowed;
  const loss = isOldBug ? strings.lossByOldBug : allowedLoss;
  const text = failing > 0 ? strings.invariantsShort(all - failing, all) : loss;
  return (
    <button
      key={text}
      ref={preservedFocus}
      type="button"
      className={failing > 0 ? 'pill bad' : 'pill with-loss'}
      onClick={() => showChecks(playground.store)}
      aria-label={text}
      title={`${text}\n${strings.invariantsHint}`}
    >
      <Icon name={failing > 0 ? 'shieldBroken' : 'warning'} size={14} />
      <span>{text}</span>
    </button>
  );
}

/** Opens the share dialog. */
export function ShareButton() {
  const { icon, text, isAvailable, press } = useAction('share');
  return isAvailable ? (
    <button type="button" className="btn share" onClick={press} aria-label={text}>
      <Icon name={icon} size={15} />
      <span className="btn-word">{text}</span>
    </button>
  ) : null;
}
