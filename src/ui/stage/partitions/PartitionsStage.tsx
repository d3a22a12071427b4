import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { focusKey, isQuorumShown } from '../../../app/store/selectors.ts';
import type { LaneWatch } from '../../../projection/focus/lanes-view.ts';
import { watchOf } from '../../../projection/lanes/lane.ts';
import { topicSectionsOf } from '../../../projection/lanes/topic-sections.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Size } from '../../interactions/use-size.ts';
import { QuorumCards } from '../simple/QuorumCards.tsx';
import { BrokerRow } from './BrokerRow.tsx';
import { LaneCard, type Browsed } from './LaneCard.tsx';
import { LaneLegend } from './LaneLegend.tsx';
import { LaneRow } from './LaneRow.tsx';
import { openLanesOf } from './lane-sizes.ts';
import { ProducerColumn } from './ProducerColumn.tsx';
import { ReaderCard, ReaderRow } from './ReaderCard.tsx';
import { AddReaders, TopicBar } from './TopicBar.tsx';
import { TopicLinks } from './TopicLinks.tsx';
import { useNearbyFocus } from '../../interactions/use-nearby-focus.ts';
import { ShareGroupCard, ShareLegend } from './lazy-share-parts.ts';

/** The height of the topic's bar and the row of brokers. */
const BARS_HEIGHT = 80;
/** Below these widths the stage is one column. */
const MIN_WIDTH = { withProducer: 840, withoutProducer: 590 } as const;

/** Draws a whole topic: its producer, a lane for each partition, and the groups that read it. */
export const PartitionsStage = memo(function PartitionsStage({
  topic,
  size,
  isEmbedded,
}: {
  readonly topic: string;
  readonly size: Size;
  /** A small embedded stage is for watching, so it leaves out the producer and the brokers. */
  readonly isEmbedded: boolean;
}) {
  const { stage } = useStrings();
  const area = useRef<HTMLDivElement>(null);
  const trackFocus = useNearbyFocus();
  const chosenGroup = usePlayground(({ uiState }) => uiState.chosenGroup);
  const sections = usePlayground(({ view }) => topicSectionsOf(view, topic, chosenGroup));
  const focus = usePlayground(focusKey);
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const showsQuorum = usePlayground(isQuorumShown);
  const isBare = isEmbedded && size.width < MIN_WIDTH.withProducer;
  const hasProducer =
    usePlayground(({ view }) => view.producers.length > 0 || view.externals.some(({ side }) => side === 'producer')) &&
    revealed?.producers !== false &&
    !isBare;
  const [browsed, setBrowsed] = useState<Browsed | null>(null);
  const browsedIn = (key: string): number | null => (browsed?.key === key ? browsed.offset : null);
  const open = openLanesOf(sections, focus, size.height - BARS_HEIGHT);
  useLaneRecords(
    focus,
    open.flatMap((lane) => watchOf(lane, browsedIn(lane.key))),
  );
  const isNarrow = size.width < MIN_WIDTH[hasProducer ? 'withProducer' : 'withoutProducer'];
  const [hasBrokers, hasReaders] = [revealed?.brokers !== false && !isBare, revealed?.consumers !== false];
  const groups = sections.flatMap(({ readers }) => readers).filter(({ isGroup, isOpen }) => isGroup && isOpen);
  const groupId = (groups.find(({ id }) => id === chosenGroup) ?? groups[0])?.id ?? null;
  const shareGroup =
    groups.find(({ id }) => id === groupId)?.share ?? groups.find(({ share }) => share !== undefined)?.share;
  const offersProcessor = revealed === null && sections[0]?.role === null;
  const addReaders = useMemo(
    () => (hasReaders ? <AddReaders topic={topic} groupId={groupId} offersProcessor={offersProcessor} /> : null),
    [hasReaders, topic, groupId, offersProcessor],
  );
  const classes = [
    'topic-grid',
    isNarrow && 'narrow',
    isBare && 'bare',
    hasProducer && 'with-producer',
    sections[1]?.placement === 'below' && 'with-output-lane',
    revealed !== null && 'in-lesson',
  ];
  return (
    <section className="partitions-stage" aria-label={stage.label} onFocus={trackFocus}>
      <div ref={area} className={classes.filter(Boolean).join(' ')}>
        <TopicBar topic={topic}>{hasBrokers || isBare ? null : addReaders}</TopicBar>
        {showsQuorum ? <QuorumCards /> : null}
        {hasProducer ? <ProducerColumn topic={sections[0]?.topic ?? topic} shareGroup={shareGroup} /> : null}
        <div className="topic-sections" data-scrolls>
          {sections.map(({ topic: name, role, lanes, placement, readers }) => (
            <div
              key={name}
              className="topic-section"
              data-placement={hasReaders && readers.length > 0 ? placement : 'below'}
            >
              <div className="lanes" data-scrolls>
                {lanes.map((lane) =>
                  open.includes(lane) ? (
                    <LaneCard
                      key={lane.key}
                      lane={lane}
                      topicRole={role}
                      showsProgress={hasReaders}
                      browsed={browsedIn(lane.key)}
                      onBrowse={setBrowsed}
                    />
                  ) : (
                    <LaneRow key={lane.key} lane={lane} />
                  ),
                )}
              </div>
              <div className="readers">
                {(hasReaders ? readers : []).map((reader) =>
                  reader.isOpen && reader.share !== undefined ? (
                    <ShareGroupCard key={`share ${reader.id}`} reader={reader} group={reader.share} topic={name} />
                  ) : reader.isOpen ? (
                    <ReaderCard
                      key={`${reader.isGroup} ${reader.id}`}
                      reader={reader}
                      topic={name}
                      showsReads={placement === 'below' || reader.members.length === 1}
                    />
                  ) : (
                    <ReaderRow key={`${reader.isGroup} ${reader.id}`} reader={reader} />
                  ),
                )}
              </div>
            </div>
          ))}
        </div>
        {hasBrokers ? (
          <div className="topic-foot">
            <BrokerRow />
            {addReaders}
          </div>
        ) : null}
        {shareGroup === undefined ? <LaneLegend /> : <ShareLegend />}
        {isNarrow ? null : (
          <TopicLinks
            area={area}
            sections={sections}
            layoutKey={`${classes.join()} ${hasReaders} ${open.map(({ key }) => key).join()}`}
          />
        )}
      </div>
    </section>
  );
});

/** Keeps the records of the open lanes in the store. */
function useLaneRecords(focus: string | null, watches: readonly LaneWatch[]): void {
  const { playground } = usePage();
  const text = JSON.stringify(watches);
  useEffect(
    () => (focus === null ? undefined : playground.watchFocus(focus, JSON.parse(text) as LaneWatch[])),
    [playground, focus, text],
  );
}
