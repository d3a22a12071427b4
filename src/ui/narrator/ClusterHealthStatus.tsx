import { clusterHealthOf, type HealthStatus } from '../../projection/diagnosis/cluster-health.ts';
import { focusKey, waitForInvariants } from '../../app/store/selectors.ts';
import { usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { Icon } from '../components/Icon.tsx';
import type { ModeStrings } from '../i18n/mode-strings.ts';
import { memoize } from '../../projection/memoize.ts';
import type { View } from '../../projection/view.ts';

const STYLES = {
  leaderless: { icon: 'cross', level: 'bad' },
  undecidable: { icon: 'cross', level: 'bad' },
  belowMinIsr: { icon: 'warning', level: 'poor' },
  waiting: { icon: 'warning', level: 'poor' },
  underReplicated: { icon: 'warning', level: 'poor' },
  lost: { icon: 'cross', level: 'lost' },
  whole: { icon: 'check', level: 'good' },
} as const;

const healthOf = memoize((_run: View['run'], view: View, focus: string | null) => clusterHealthOf(view, focus));

/** Says what is wrong with the cluster now, since the narrated event may be old. */
export function ClusterHealthStatus() {
  const strings = useStrings().narrator.health;
  const modeStrings = useModeStrings();
  const lostRecordCount = usePlayground((state) => state.view.lostRecordCount);
  const health = usePlayground((state) => healthOf(state.view.run, state.view, focusKey(state)));
  const isKnown = usePlayground(waitForInvariants);
  if (health.kind === 'empty' || !isKnown || (health.kind === 'whole' && lostRecordCount === 0)) return null;
  // Data loss is permanent, so it comes first but does not replace the current status.
  const isLost = lostRecordCount > 0;
  const text = (isLost ? `${strings.lost(lostRecordCount)}\n` : '') + healthText(health, strings, modeStrings);
  const { icon, level } = STYLES[isLost ? 'lost' : health.kind];
  return (
    <span className={`standing ${level}`} title={text}>
      <Icon name={icon} size={13} />
      <span key={text}>{text}</span>
    </span>
  );
}

function healthText(
  health: Exclude<HealthStatus, { kind: 'empty' }>,
  strings: Dictionary['narrator']['health'],
  { noQuorumStatus }: ModeStrings,
): string {
  if (health.kind === 'undecidable') return noQuorumStatus;
  if (health.kind === 'whole') return strings[health.kind];
  if (health.kind === 'lost') return strings.whole;
  const [first = ''] = health.keys;
  const { length } = health.keys;
  if (health.kind === 'leaderless')
    return length === 1
      ? strings.leaderless(first, health.isDecidable)
      : strings.manyLeaderless(length, health.isDecidable);
  const what = length === 1 ? first : strings.partitions(length);
  return health.kind === 'waiting'
    ? strings.waiting(what, health.brokerIds)
    : strings[health.kind](what, health.inSync, health.wanted);
}
