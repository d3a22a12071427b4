import { select } from '../../../app/store/selection.ts';
import { topicSummaryOf } from '../../../projection/grid/grid-topics.ts';
import type { GridTopic } from '../../../projection/grid/grid-view.ts';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { STATUS_TONES } from './cell-look.ts';
import { NAME_COLUMN, type LineProps } from './PartitionRow.tsx';

/** Counts each broker's replicas of the partitions that have no row under load. Its menu selects one of them. */
export function OtherRows({
  id,
  index,
  y,
  height,
  frame,
  columns,
  stop,
  topic,
}: LineProps & { readonly topic: GridTopic }) {
  const { store } = usePage().playground;
  const { cluster: strings, load } = usePanelStrings();
  const summary = usePlayground(({ view }) => topicSummaryOf(topic, view));
  const { status, statusCount } = summary;
  const actions = topic.keys.map((key) => ({ text: key, press: () => select(store, { kind: 'partition', key }) }));
  const trigger = { tabIndex: stop === NAME_COLUMN ? 0 : -1, 'data-column': NAME_COLUMN };
  return (
    <div role="row" className="other-rows" style={{ top: y, height }} aria-rowindex={index + 1} data-line={id}>
      <div role="rowheader" className="row-name">
        <ActionMenu className="other-rows-menu" actions={actions} trigger={trigger}>
          {load.more(topic.keys.length)}
          <span className="sr-only">. {load.choosePartition(topic.topic)}</span>
          <Icon name="chevronDown" size={10} />
        </ActionMenu>
        <LessonMarks isAt={(target) => target.kind === 'partition' && topic.keys.includes(target.key)} />
      </div>
      {columns.map(({ brokerId, x, width }) => {
        const [leaders = 0, followers = 0, outOfSync = 0] = [
          summary.leaderCounts,
          summary.followerCounts,
          summary.outOfSyncCounts,
        ].map((counts) => counts[brokerId]);
        const counts = [
          { icon: 'crown', count: leaders, text: `${leaders} ${strings.leaders(leaders)}` },
          { icon: 'check', count: followers, text: load.followerCount(followers) },
          { icon: 'barred', count: outOfSync, text: strings.outOfSyncCount(outOfSync) },
        ] as const;
        const present = counts.filter(({ count }) => count > 0);
        const name = [strings.broker(brokerId), ...present.map(({ text }) => text)].join(', ');
        const shown = width < 80 ? [outOfSync > 0 ? counts[2] : counts[0]] : present;
        return (
          <span
            key={brokerId}
            role="gridcell"
            className="replica-counts"
            style={{ left: x - frame.grid.x, width }}
            aria-label={name}
            title={name}
          >
            {shown.map(({ icon, count }) => (
              <span key={icon} className={icon}>
                <Icon name={icon} size={13} />
                {count}
              </span>
            ))}
          </span>
        );
      })}
      <div
        role="gridcell"
        className={`row-status ${STATUS_TONES[status]}`}
        style={frame.form === 'phone' ? undefined : { left: frame.statusX - frame.grid.x + 3 }}
      >
        {status === 'healthy' ? <span>{load.allInSync}</span> : <b>{strings.statuses[status]}</b>}
        {status !== 'healthy' && frame.heads === 'full' ? (
          <span>{strings.countOf(statusCount, topic.keys.length)}</span>
        ) : null}
      </div>
    </div>
  );
}
