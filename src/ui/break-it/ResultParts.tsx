import { describeSettings, withChanges } from '../../simulation/topic-settings.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { useBreakItState } from './use-break-it.ts';

/** States the settings that a verdict depends on. */
export function Settings() {
  const language = usePlayground((state) => state.preferences.language);
  const settings = useBreakItState(
    ({ status, settings: onStage }) => status?.drill?.plan.settings ?? status?.topics?.settings ?? onStage,
  );
  const changes = useBreakItState((state) => state.changes);
  return describeSettings(
    settings.map((one) => withChanges(one, changes)),
    language,
  ).map((line) => (
    <p key={line} className="break-settings">
      {line}
    </p>
  ));
}

export function SearchFailure() {
  const strings = usePanelStrings().breakIt;
  const isDrill = useBreakItState((state) => state.tab === 'drill');
  const error = useBreakItState((state) => state.status?.error ?? null);
  const language = usePlayground((state) => state.preferences.language);
  const findings = useBreakItState((state) => state.scenario?.findings);
  const unread = error?.reason === 'not-read' ? (findings ?? []).filter(({ kind }) => kind === 'unread') : [];
  return error === null ? null : (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <p>
        <b>{(isDrill ? strings.drill : strings).failed}.</b> {strings.errors[error.reason]} {error.message}
        {unread.map(({ text }) => text[language]).join(' ')}
      </p>
    </div>
  );
}
