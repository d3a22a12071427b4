import { effectiveClientConfig } from '../../../projection/configs/effective-config.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { View } from '../../../projection/view.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { StepSlider } from '../../components/StepSlider.tsx';
import { Choice } from './Choice.tsx';
import { useAlterGroup } from './use-alter-group.ts';
import { releaseOfCluster } from '../../../projection/configs/config-rows.ts';
import type { Release } from '../../../engine/kernel/release.ts';
import { useGuard } from '../../components/use-guard.ts';

const inMs = (ms: number): string => `${ms} ms`;
const SLIDERS = [
  { name: 'max.poll.records', steps: [1, 2, 5, 10, 50, 500], format: String },
  { name: 'max.poll.interval.ms', steps: [4000, 8000, 15_000, 30_000, 60_000, 300_000], format: inMs },
  { name: 'fetch.min.bytes', steps: [1, 200, 1000, 10_000], format: byteSize },
  { name: 'fetch.max.wait.ms', steps: [100, 500, 2000, 5000], format: inMs },
];

/** Controls the fetch and poll configs of a group. Each change is a command to every member. */
export function ConsumerConfigs({ groupId }: { readonly groupId: string }) {
  const guard = useGuard();
  const { clients } = usePanelStrings();
  const alter = useAlterGroup(groupId);
  const first = usePlayground(({ view }) => view.consumers.find((row) => row.group === groupId)?.host);
  const texts = usePlayground(({ view }) => view.configs.clients.find((row) => row.name === first)?.configs);
  const release = usePlayground(({ view }) => releaseOfCluster(view.configs));
  const mixed = usePlayground(({ view }) => mixedIn(view.configs.clients, view.consumers, groupId, release));
  if (texts === undefined) return null;
  return (
    <section {...guard('clients')} className="sec controls">
      <h3>{clients.consumerConfigs}</h3>
      {SLIDERS.map(({ name, steps, format }) => (
        <StepSlider
          key={name}
          label={name}
          value={Number(effectiveClientConfig('consumer', texts, name, release))}
          steps={steps}
          format={format}
          isMixed={mixed.includes(name)}
          onChange={(value) => alter({ configs: { [name]: String(value) } })}
        />
      ))}
      <Choice
        label="isolation.level"
        value={effectiveClientConfig('consumer', texts, 'isolation.level', release)}
        options={['read_uncommitted', 'read_committed']}
        onPick={(level) => alter({ configs: { 'isolation.level': level } })}
      />
      <p className="note">{clients.consumerConfigsNote}</p>
    </section>
  );
}

/** Returns the configs on which a group's members differ. */
const mixedIn = memoize(
  (clients: View['configs']['clients'], consumers: View['consumers'], groupId: string, release: Release) => {
    const own = clients.filter(({ name }) => consumers.some(({ host, group }) => host === name && group === groupId));
    return SLIDERS.flatMap(({ name }) =>
      new Set(own.map(({ configs }) => effectiveClientConfig('consumer', configs, name, release))).size > 1 ? name : [],
    );
  },
);
