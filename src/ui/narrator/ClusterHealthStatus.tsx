import { isKRaft } from '../../projection/narration/format.ts';
import type { RunView } from '../../projection/view.ts';
import { useMemo } from 'react';
import { clusterHealthOf, type HealthStatus } from '../../projection/cluster-health.ts';
import { brokerOutlines, focusKey, waitForInvariants } from '../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { Icon } from '../components/Icon.tsx';

const STYLES = {
  leaderless: { icon: 'cross', level: 'bad' },
  undecidable: { icon: 'cross', level: 'bad' },
  belowMinIsr: { icon: 'warning', level: 'poor' },
  waiting: { icon: 'warning', level: 'poor' },
  underReplicated: { icon: 'warning', level: 'poor' },
  lost: { icon: 'cross', level: 'lost' },
  whole: { icon: 'check', level: 'good' },
} as const;

/** Shows the cluster's current health, since the narrated event may be old. */
export function ClusterHealthStatus() {
  const strings = useStrings().narrator.standing;
  const partitions = usePlayground((state) => state.view.partitions);
  const brokers = usePlayground(brokerOutlines);
  const topics = usePlayground((state) => state.view.topics);
  const configs = usePlayground((state) => state.view.configs);
  const run = usePlayground((state) => state.view.run);
  const quorum = usePlayground((state) => state.view.quorum);
  const links = usePlayground((state) => state.view.links);
  const lostRecordCount = usePlayground((state) => state.view.lostRecordCount);
  const focus = usePlayground(focusKey);
  const standing = useMemo(
    () => clusterHealthOf({ partitions, brokers, topics, configs, run, quorum, links, lostRecordCount }, focus),
    [partitions, brokers, topics, configs, run, quorum, links, lostRecordCount, focus],
  );
  const isKnown = usePlayground(waitForInvariants);
  if (standing.kind === 'empty' || !isKnown) return <span className="standing" />;
  // Data loss is permanent, so it comes first but does not replace the current status.
  const isLost = lostRecordCount > 0;
  const text = (isLost ? `${strings.lost(lostRecordCount)}\n` : '') + healthText(standing, strings, run);
  const { icon, level } = STYLES[isLost ? 'lost' : standing.kind];
  return (
    <span className={`standing ${level}`} title={text}>
      <Icon name={icon} size={13} />
      <span key={text}>{text}</span>
    </span>
  );
}

function healthText(
  standing: Exclude<HealthStatus, { kind: 'empty' }>,
  strings: Dictionary['narrator']['standing'],
  { servers }: RunView,
): string {
  if (standing.kind === 'undecidable' && isKRaft(servers)) return strings.noActiveController;
  if (standing.kind === 'undecidable' || standing.kind === 'whole') return strings[standing.kind];
  if (standing.kind === 'lost') return strings.whole;
  const [first = ''] = standing.keys;
  const { length } = standing.keys;
  if (standing.kind === 'leaderless')
    return length === 1
      ? strings.leaderless(first, standing.isDecidable)
      : strings.manyLeaderless(length, standing.isDecidable);
  const what = length === 1 ? first : strings.partitions(length);
  return standing.kind === 'waiting'
    ? strings.waiting(what, standing.brokerIds)
    : strings[standing.kind](what, standing.inSync, standing.wanted);
}
