import { useState } from 'react';
import { runFromStart } from '../../scenario/links/run-from-start.ts';
import type { Dictionary } from '../i18n/en.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePage, useStrings, usePlayground } from '../context/playground-context.tsx';
import {
  DEFAULT_SETTINGS,
  type ClusterSettings,
  validateSettings,
  newClusterScenario,
  type CountName,
  COUNT_RANGES,
  ZONE_LAYOUTS,
  type ZoneLayout,
  type SettingsError,
} from '../../scenario/built-in/new-cluster.ts';
import type { RunIntro } from '../../scenario/links/shared-run.ts';
import { CountField, ChoiceField, IntroFields } from './FormFields.tsx';
import { RecentRuns } from './RecentRunsDialog.tsx';
import { ENSEMBLE_SIZES } from '../../runtime/api/session.ts';
import { Icon } from '../components/Icon.tsx';
import { isRunStored } from '../../app/store/selectors.ts';
import { preferredMode } from '../../app/store/playground-store.ts';

/** Creates a cluster from a form, with the recent runs beside it. */
export function NewClusterDialog() {
  const { playground } = usePage();
  const { newCluster: strings, runs, controlPlane, zones } = useStrings();
  const [settings, setSettings] = useState({
    ...DEFAULT_SETTINGS,
    mode: preferredMode(playground.store.getState().preferences),
  });
  const isKRaft = settings.mode === 'kraft';
  const [intro, setIntro] = useState<RunIntro>({ title: '', note: '' });
  const set = (change: Partial<ClusterSettings>): void => setSettings({ ...settings, ...change });
  const isStored = usePlayground(isRunStored);
  const error = validateSettings(settings);
  // Two zones need two replicas each, so that one zone alone has min.insync.replicas=2.
  const chooseZones = (layout: ZoneLayout): void =>
    set({
      zones: layout,
      ...(ZONE_LAYOUTS[layout].length === 2 && settings.brokers === 3 ? { brokers: 4, replicationFactor: 4 } : {}),
    });
  const create = (): void => {
    const written = { title: intro.title.trim() || strings.defaultTitle, note: intro.note.trim() };
    const scenario = newClusterScenario(settings, written);
    playground.openRun({
      ...runFromStart(scenario, settings.machines === 'small' ? { stage: 'cluster' } : {}),
      ...(written.note === '' ? {} : { intro: written }),
    });
  };
  const count = (name: CountName) => (
    <CountField
      label={strings.fields[name]}
      value={settings[name]}
      range={COUNT_RANGES[name]}
      isInvalid={error?.field === name}
      onChange={(value) => set({ [name]: value })}
    />
  );
  return (
    <Modal
      help="learn/faults"
      title={runs.newCluster}
      submit={strings.create}
      disabled={error !== null}
      onSubmit={create}
      footnote={isStored ? strings.footnote : runs.notStored}
      aside={<RecentRunsAside />}
    >
      <div className="cluster-form">
        <div className="two-columns">
          <ChoiceField
            label={controlPlane.label}
            value={settings.mode}
            options={['kraft', 'zookeeper'] as const}
            textOf={(mode) => controlPlane.versions[mode]}
            onChange={(mode) => set({ mode })}
          />
        </div>
        <ChoiceField
          label={isKRaft ? controlPlane.controllers : strings.fields.zookeeperServers}
          value={settings.zookeeperServers}
          options={ENSEMBLE_SIZES}
          onChange={(zookeeperServers) => set({ zookeeperServers })}
        />
        <p className="quorum-size">
          {(isKRaft ? controlPlane.quorumSize : strings.ensemble)(
            settings.zookeeperServers,
            Math.floor(settings.zookeeperServers / 2),
          )}
        </p>
        {count('brokers')}
        <Field label={zones.title}>
          <select
            value={settings.zones}
            aria-invalid={error?.field === 'zones'}
            onChange={(event) => chooseZones(event.currentTarget.value as ZoneLayout)}
          >
            {Object.entries(zones.layouts).map(([name, text]) => (
              <option key={name} value={name}>
                {text}
              </option>
            ))}
          </select>
        </Field>
        <Field label={strings.fields.topic}>
          <input
            value={settings.topic}
            spellCheck={false}
            autoComplete="off"
            aria-invalid={error?.field === 'topic'}
            onChange={(event) => set({ topic: event.currentTarget.value })}
          />
        </Field>
        {count('partitions')}
        {count('replicationFactor')}
        {count('minIsr')}
        <div className="two-columns">
          <ChoiceField
            label={strings.fields.acks}
            value={settings.acks}
            options={['0', '1', 'all'] as const}
            onChange={(acks) => set({ acks })}
          />
        </div>
        {count('consumers')}
        <SpeedFields settings={settings} onChange={set} />
      </div>
      <SettingsSummary settings={settings} error={error} />
      <IntroFields intro={intro} defaultTitle={strings.defaultTitle} onChange={setIntro} />
    </Modal>
  );
}

interface SpeedProps {
  readonly settings: ClusterSettings;
  readonly onChange: (change: Partial<ClusterSettings>) => void;
}

/** The machines and the timing, which small machines decide. */
function SpeedFields({ settings, onChange }: SpeedProps) {
  const { newCluster, timing } = useStrings();
  const isSmall = settings.machines === 'small';
  return (
    <>
      <div className="two-columns">
        <ChoiceField
          label={newCluster.fields.machines}
          value={settings.machines}
          options={['unlimited', 'small'] as const}
          textOf={(machines) => newCluster.machines[machines]}
          onChange={(machines) => onChange({ machines })}
        />
      </div>
      <Field label={newCluster.fields.timing}>
        <select
          value={isSmall ? 'kafka' : settings.timing}
          disabled={isSmall}
          onChange={(event) => onChange({ timing: event.currentTarget.value === 'kafka' ? 'kafka' : 'classroom' })}
        >
          <option value="classroom">{timing.classroom}</option>
          <option value="kafka">{timing.kafka}</option>
        </select>
      </Field>
      {isSmall ? <p className="quorum-size">{newCluster.smallMachinesNote}</p> : null}
    </>
  );
}

/** Says what the settings mean, or why they are impossible. */
function SettingsSummary({
  settings,
  error,
}: {
  readonly settings: ClusterSettings;
  readonly error: SettingsError | null;
}) {
  const strings = useStrings().newCluster;
  const { acks, minIsr, replicationFactor } = settings;
  const tone =
    error !== null ? 'invalid' : acks === 'all' && minIsr > 1 && minIsr < replicationFactor ? 'safe' : 'risky';
  return (
    <p className={`settings-summary ${tone}`} role="status">
      <Icon name={tone === 'safe' ? 'shield' : 'warning'} size={15} />
      {error === null
        ? `${writesText(settings, strings)} ${consumersText(settings, strings)}`
        : errorText(error, settings, strings)}
    </p>
  );
}

type Strings = Dictionary['newCluster'];

function writesText({ acks, minIsr, replicationFactor }: ClusterSettings, { writes }: Strings): string {
  if (acks === '0') return writes.acks0;
  if (replicationFactor === 1) return writes.oneReplica;
  if (acks === '1') return writes.acks1;
  if (minIsr === replicationFactor) return writes.noFailure;
  return minIsr === 1 ? writes.minIsr1(replicationFactor - 1) : writes.tolerates(replicationFactor - minIsr);
}

function consumersText({ consumers, partitions }: ClusterSettings, { reads }: Strings): string {
  if (consumers === 0) return reads.none;
  if (consumers > partitions) return reads.idle(consumers - partitions);
  if (consumers === 1) return reads.one;
  const share = Math.floor(partitions / consumers);
  return partitions % consumers === 0 ? reads.even(share) : reads.uneven(share);
}

function errorText(error: SettingsError, settings: ClusterSettings, { errors, fields }: Strings): string {
  switch (error.kind) {
    case 'range':
      return errors.range(fields[error.field], COUNT_RANGES[error.field].min, COUNT_RANGES[error.field].max);
    case 'tooFewBrokers':
      return errors.tooFewBrokers(settings.replicationFactor, settings.brokers);
    case 'tooFewReplicas':
      return errors.tooFewReplicas(settings.minIsr, settings.replicationFactor);
    default:
      return errors[error.kind];
  }
}

function RecentRunsAside() {
  return (
    <>
      <h2>{useStrings().runs.title}</h2>
      <RecentRuns />
    </>
  );
}
