import { memo } from 'react';
import { isTaught } from '../../../app/store/selectors.ts';
import { topicSummaryOf } from '../../../projection/grid/grid-topics.ts';
import type { GridTopic } from '../../../projection/grid/grid-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { AddPartition } from './AddButtons.tsx';
import { STATUS_TONES } from './cell-look.ts';
import { MenuButton } from './MenuButton.tsx';
import { contextMenuOf, openSubject } from './open-menu.ts';
import { FOLD_COLUMN, NAME_COLUMN, type LineProps } from './PartitionRow.tsx';
import { selectedRow } from '../../../app/store/cluster-rows.ts';

interface HeadingProps extends LineProps {
  readonly topic: GridTopic;
  readonly isFolded: boolean;
  /** The ids of the lines in view, separated by commas. The heading carries the lesson marks of its other rows. */
  readonly shownIds: string;
  readonly onFold: (topic: string, isFolded: boolean) => void;
}

export const TopicHeading = memo(function TopicHeading(props: HeadingProps) {
  const { id, index, y, height, frame, stop, topic: gridTopic, isFolded, shownIds, onFold } = props;
  const { store } = usePage().playground;
  const { cluster: strings, stage } = usePanelStrings();
  const hasMenus = usePlayground((state) => isTaught(state, 'menus'));
  const { topic, keys } = gridTopic;
  const subject = { kind: 'topic', topic } as const;
  const hidden = keys.length - shownIds.split(',').filter((key) => keys.includes(key)).length;
  const showPartitions = (from: HTMLElement): void => {
    const row = selectedRow(store.getState());
    const chosenPartition = row?.topic === topic ? row.key : (keys[0] ?? null);
    openSubject(store, subject, from, { level: 'partitions', chosenPartition });
  };
  return (
    <div
      role="row"
      className={isFolded ? 'topic-heading folded' : 'topic-heading open'}
      style={{ top: y, height }}
      aria-rowindex={index + 1}
      data-line={id}
      {...contextMenuOf(store, subject)}
    >
      <div role="rowheader" className="topic-name" style={{ width: frame.columnsX - frame.grid.x - 4 }}>
        <button
          type="button"
          className="fold-button"
          tabIndex={stop === FOLD_COLUMN ? 0 : -1}
          aria-label={(isFolded ? strings.unfold : strings.fold)(topic)}
          title={(isFolded ? strings.unfold : strings.fold)(topic)}
          aria-expanded={!isFolded}
          data-column={FOLD_COLUMN}
          onClick={() => onFold(topic, !isFolded)}
        >
          <Icon name={isFolded ? 'plus' : 'minus'} size={11} />
        </button>
        <button
          type="button"
          className="topic-link"
          tabIndex={stop === NAME_COLUMN ? 0 : -1}
          aria-label={`${stage.simple.topic} ${topic}`}
          title={strings.showPartitions(topic)}
          data-column={NAME_COLUMN}
          onClick={({ currentTarget }) => showPartitions(currentTarget)}
        >
          {topic}
        </button>
        {hasMenus ? <MenuButton subject={subject} name={topic} tabIndex={-1} /> : null}
        {hidden > 0 && frame.columnsX - frame.grid.x > 130 ? (
          <small title={strings.partitionCount(keys.length)}>{keys.length}</small>
        ) : null}
        <LessonMarks
          isAt={(target) =>
            target.kind === 'partition' && keys.includes(target.key) && !shownIds.split(',').includes(target.key)
          }
        />
      </div>
      {hidden > 0 && !isFolded ? (
        <span
          className="rows-count"
          style={{ left: (frame.columnsX + frame.statusX) / 2 - frame.grid.x }}
          aria-hidden="true"
        >
          {strings.rowsInView(keys.length - hidden, keys.length)}
        </span>
      ) : null}
      {frame.load !== null && frame.form === 'desktop' && !isFolded ? (
        <AddPartition topic={topic} left={frame.statusX - frame.grid.x + 2} />
      ) : hidden > 0 || frame.heads === 'ids' ? (
        <Summary {...props} />
      ) : null}
    </div>
  );
});

/** Counts each broker's leaders in a folded topic, or its out-of-sync replicas if it has any. */
function Summary({ topic, frame, columns, isFolded, height }: HeadingProps) {
  const strings = usePanelStrings().cluster;
  const { status, statusCount, leaderCounts, outOfSyncCounts } = usePlayground(({ view }) =>
    topicSummaryOf(topic, view),
  );
  const total = topic.keys.length;
  const hasTwoLines = height >= 31 && frame.form !== 'embed';
  return (
    <>
      {(isFolded ? columns : []).map(({ brokerId, x, width }) => {
        const [leaders = 0, outOfSync = 0] = [leaderCounts[brokerId], outOfSyncCounts[brokerId]];
        const count = outOfSync > 0 ? strings.outOfSyncCount(outOfSync) : `${leaders} ${strings.leaders(leaders)}`;
        const name = `${topic.topic}, ${strings.broker(brokerId)}, ${count}`;
        return (
          <span
            key={brokerId}
            role="gridcell"
            className={outOfSync > 0 ? 'topic-count bad' : 'topic-count'}
            style={{ left: x - frame.grid.x, width }}
            aria-label={name}
            title={name}
          >
            <Icon name={outOfSync > 0 ? 'barred' : 'crown'} size={13} />
            {outOfSync > 0 ? outOfSync : leaders}
          </span>
        );
      })}
      {frame.form === 'phone' && !isFolded ? null : (
        <div
          role="gridcell"
          className={`row-status ${STATUS_TONES[status]}`}
          style={frame.form === 'phone' ? undefined : { left: frame.statusX - frame.grid.x + 3 }}
        >
          {status === 'healthy' ? <span>{strings.partitionCount(total)}</span> : <b>{strings.statuses[status]}</b>}
          {status !== 'healthy' && hasTwoLines && frame.form !== 'phone' ? (
            <span>{strings.countOf(statusCount, total)}</span>
          ) : null}
        </div>
      )}
    </>
  );
}
