import { minIsrOf } from '../../projection/min-isr.ts';
import { shownPartitions } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import type { ConfigChange } from '../../simulation/fixes-apply.ts';

/** The settings that decide whether a topic can lose an acknowledged record. */
export interface TopicSettings {
  readonly topic: string;
  readonly replicationFactor: number;
  readonly minIsr: number;
  /** The distinct values among the topic's producers. */
  readonly acks: readonly string[];
}

export function topicSettingsOf(view: View): readonly TopicSettings[] {
  return shownPartitions(view.partitions, null)
    .filter(({ partition }) => partition === 0)
    .map((row) => ({
      topic: row.topic,
      replicationFactor: row.replicas.length,
      minIsr: minIsrOf(view, row),
      acks: [
        ...new Set(
          view.producers
            .filter(({ topic }) => topic === row.topic)
            .map(({ acks }) => (acks === -1 ? 'all' : String(acks))),
        ),
      ],
    }));
}

/** Returns a topic's settings after the accepted fixes. */
export function withChanges(settings: TopicSettings, changes: readonly ConfigChange[]): TopicSettings {
  const changed = (name: ConfigChange['name']): string | undefined =>
    changes.findLast(
      (change) =>
        change.name === name &&
        change.scope !== 'group' &&
        (change.scope !== 'topic' || change.topic === settings.topic),
    )?.to;
  const acks = changed('acks');
  return {
    topic: settings.topic,
    replicationFactor: Number(changed('replication.factor') ?? settings.replicationFactor),
    minIsr: Number(changed('min.insync.replicas') ?? settings.minIsr),
    acks: acks === undefined ? settings.acks : [acks],
  };
}
