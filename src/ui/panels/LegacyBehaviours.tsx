import type { Playground } from '../../app/playground.ts';
import type { FeatureSwitches } from '../../engine/protocol/features.ts';
import { showPanel } from '../../app/store/panels.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { sameChoice } from '../context/timing-choice.ts';
import { Icon } from '../components/Icon.tsx';
import type { LegacyStrings, Rule } from '../i18n/legacy-en.ts';

/** Lists the run's behaviours from before Kafka 3.9, if it has any. */
export function LegacyBehaviours() {
  const { playground } = usePage();
  const strings = useStrings();
  const modeStrings = useModeStrings();
  const isOurs = usePlayground(
    (state) => state.status?.scenarios.some((one) => one.name === state.view.run.scenario) === true,
  );
  const features = usePlayground((state) => state.view.run.features);
  const rules = rulesOf(strings.legacy, features);
  if (rules.length === 0) return null;
  return (
    <section className="sec">
      <h3>{modeStrings.legacy.title}</h3>
      <p className="note">{modeStrings.legacy.note}</p>
      <ul className="plain-list old-rules">
        {rules.map(([text, versions]) => (
          <li key={text}>
            {text} <small>{versions}</small>
          </li>
        ))}
      </ul>
      {isOurs ? (
        <button type="button" className="btn" onClick={() => restartWithoutLegacy(playground)}>
          <Icon name="play" size={13} />
          {modeStrings.legacy.replay}
        </button>
      ) : null}
    </section>
  );
}

/** A header badge that opens the list of legacy behaviours. */
export function LegacyPill() {
  const { playground } = usePage();
  const strings = useStrings();
  const modeStrings = useModeStrings();
  const count = usePlayground((state) => Object.keys(state.view.run.features).length);
  if (count === 0) return null;
  return (
    <button
      type="button"
      className="pill old"
      onClick={() => showPanel(playground.store, 'configs')}
      aria-label={`${modeStrings.legacy.title}: ${strings.legacy.pill(count)}`}
    >
      <Icon name="clock" size={14} />
      <span className="pill-long">{strings.legacy.pill(count)}</span>
      <span className="pill-short">{strings.legacy.pillShort}</span>
    </button>
  );
}

export function rulesOf(strings: LegacyStrings, features: FeatureSwitches): readonly Rule[] {
  const { truncation, ...others } = features;
  const cut = truncation === undefined || truncation === 'fetch' ? [] : [strings.truncation[truncation]];
  return [...cut, ...(Object.keys(others) as (keyof typeof others)[]).map((name) => strings[name])];
}

/** Restarts the run with Kafka 3.9 behaviour. */
export function restartWithoutLegacy(playground: Playground): void {
  // ZooKeeper-mode brokers reject the consumer protocol, so it is one of the listed deviations.
  const { groupProtocol: _, ...same } = sameChoice(playground.store.getState());
  playground.openScenario({ ...same, disableLegacyBehaviour: true });
}
