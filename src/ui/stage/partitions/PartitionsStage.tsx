import { memo, useRef, useState } from 'react';
import { focusKey, focusPartition } from '../../../app/store/selectors.ts';
import { watchOf } from '../../../projection/lanes/lane.ts';
import { topicSectionsOf, type TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useNearbyFocus } from '../../interactions/use-nearby-focus.ts';
import { useSize } from '../../interactions/use-size.ts';
import { CurrentMessage } from '../motion/CurrentMessage.tsx';
import { BrokerRow } from './BrokerRow.tsx';
import { CoordinatorCard, TransactionCard } from './CoordinatorCard.tsx';
import { LaneCard, type Browsed } from './LaneCard.tsx';
import { LaneLegend } from './LaneLegend.tsx';
import { LaneRow } from './LaneRow.tsx';
import { ShareGroupCard } from './lazy-share-parts.ts';
import { ProducerColumn } from './ProducerColumn.tsx';
import { ReaderCard, ReaderRow } from './ReaderCard.tsx';
import { planStage, type StagePlan } from './stage-plan.ts';
import { shownTransactionsOf } from './topic-links.ts';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { TopicBar } from './TopicBar.tsx';
import { TopicLinks } from './TopicLinks.tsx';
import { useStorySubject } from './use-story-subject.ts';
import { letterCount } from '../../i18n/letter-count.ts';
import { useLaneRecords } from './use-lane-records.ts';

/** A member's Stop and Kill buttons need a wider card if their labels are longer than this. */
const MAX_CONTROL_LETTERS = 10;

/** An embedded stage below this width is for watching, so it leaves out the producer and the brokers. */
const MIN_EMBEDDED_WIDTH = 840;

/** Draws a whole topic: its producer, a lane for each partition, the groups that read it and their coordinators. */
export const PartitionsStage = memo(function PartitionsStage({ size, isEmbedded, subject: subjectMenu }: DrawingProps) {
  const topic = usePlayground((state) => focusPartition(state)?.topic ?? '');
  const { stage } = useStrings();
  const area = useRef<HTMLDivElement>(null);
  const trackFocus = useNearbyFocus();
  const subject = useStorySubject(area);
  const chosenGroup = usePlayground(({ uiState }) => uiState.chosenGroup);
  const sections = usePlayground(({ view }) => topicSectionsOf(view, topic, subject.group ?? chosenGroup));
  const transactions = usePlayground(({ view, focus }) =>
    shownTransactionsOf(view.run, view, sections, focus?.lanes?.transactions),
  );
  const focus = usePlayground(focusKey);
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const hasWideControls = letterCount(stage.simple.actions.kill + stage.simple.actions.stop) > MAX_CONTROL_LETTERS;
  const isDebrief = usePlayground(({ uiState }) => uiState.onCall !== null);
  const isBare = isEmbedded && size.width < MIN_EMBEDDED_WIDTH;
  const hasProducer =
    usePlayground(({ view }) => view.producers.length > 0 || view.externals.some(({ side }) => side === 'producer')) &&
    revealed?.producers !== false &&
    !isBare;
  const [hasBrokers, hasReaders] = [revealed?.brokers !== false && !isBare, revealed?.consumers !== false];
  const side = useRef<HTMLDivElement>(null);
  const producerHeight = useSize(side)?.height ?? 0;
  const plan = planStage(size, {
    sections,
    hasProducer,
    hasBrokers,
    hasReaders,
    // A debrief is about one partition, and folds the others instead of scrolling.
    isInLesson: revealed !== null && !isDebrief,
    hasWideControls: hasWideControls && revealed === null,
    transactionCount: transactions.length,
    producerHeight,
    wanted: [subject.partition, focus],
  });
  const { open, laneForm, canGrow, widths } = plan;
  const [browsed, setBrowsed] = useState<Browsed | null>(null);
  const browsedIn = (key: string): number | null => (browsed?.key === key ? browsed.offset : null);
  useLaneRecords(
    focus,
    open.flatMap((lane) => watchOf(lane, browsedIn(lane.key))),
  );
  const groups = sections.flatMap(({ readers }) => readers).filter(({ isGroup, isOpen }) => isGroup && isOpen);
  const groupId = (groups.find(({ id }) => id === chosenGroup) ?? groups[0])?.id ?? null;
  const shareGroup =
    groups.find(({ id }) => id === groupId)?.share ?? groups.find(({ share }) => share !== undefined)?.share;
  const offersProcessor = revealed === null && sections[0]?.role === null;
  const hasShareGroup = shareGroup !== undefined;
  const hasLegendRow = plan.isTall && !plan.isNarrow;
  const classes = classesOf(plan, { isBare, isInLesson: revealed !== null });
  const columns = Object.fromEntries(Object.entries(widths).map(([name, width]) => [`--${name}`, `${width}px`]));
  const first = sections[0];
  return (
    <section className="partitions-stage" aria-label={stage.label} onFocus={trackFocus}>
      <div ref={area} className={classes} style={columns} data-drawing>
        <TopicBar
          topic={topic}
          legend={hasLegendRow ? null : hasShareGroup ? 'withShareGroup' : 'plain'}
          offersReaders={hasReaders}
          groupId={groupId}
          offersProcessor={offersProcessor}
        />
        <div ref={side} className="topic-side">
          {hasProducer ? <ProducerColumn topic={first?.topic ?? topic} shareGroup={shareGroup} /> : null}
          {hasBrokers && plan.producer === 'side' ? <BrokerRow /> : null}
        </div>
        <div className="topic-middle">
          <div className="lanes" data-scrolls>
            {sections.flatMap(({ role, lanes }) =>
              lanes.map((lane) =>
                open.includes(lane) ? (
                  <LaneCard
                    key={lane.key}
                    lane={lane}
                    topicRole={role}
                    showsProgress={hasReaders}
                    form={laneForm}
                    canGrow={canGrow}
                    browsed={browsedIn(lane.key)}
                    onBrowse={setBrowsed}
                  />
                ) : (
                  <LaneRow key={lane.key} lane={lane} />
                ),
              ),
            )}
          </div>
          {transactions.map((transaction) => (
            <TransactionCard key={transaction.transactionalId} transaction={transaction} />
          ))}
          {hasReaders && plan.sessionRows > 0 && first !== undefined ? (
            <Coordinators section={first} isNamed={groups.length > 1} sessionRows={plan.sessionRows} />
          ) : null}
        </div>
        {hasReaders ? <Readers sections={sections} isDense={plan.isDense} /> : null}
        {hasBrokers && plan.producer !== 'side' ? <BrokerRow /> : null}
        {hasLegendRow ? <LaneLegend hasShareGroup={hasShareGroup} /> : null}
        <TopicLinks
          area={area}
          sections={sections}
          transactions={transactions}
          plan={plan}
          browsed={browsed}
          layoutKey={`${classes} ${laneForm} ${plan.sessionRows} ${open.map(({ key }) => key).join()}`}
        />
      </div>
      {plan.isNarrow ? <CurrentMessage /> : null}
      <div className="subject-on-stage">{subjectMenu}</div>
    </section>
  );
});

function classesOf(
  plan: StagePlan,
  { isBare, isInLesson }: Readonly<Record<'isBare' | 'isInLesson', boolean>>,
): string {
  const classes = [
    'topic-grid',
    plan.isNarrow && 'narrow',
    plan.isTall && 'tall',
    plan.isRoomy && 'roomy',
    plan.isDense && 'dense',
    plan.producer !== null && `producer-${plan.producer}`,
    isBare && 'bare',
    isInLesson && 'in-lesson',
  ];
  return classes.filter(Boolean).join(' ');
}

function Coordinators({
  section: { topic, readers },
  ...card
}: {
  readonly section: TopicSection;
  readonly isNamed: boolean;
  readonly sessionRows: number;
}) {
  return readers.map((reader) =>
    reader.coordinator === null ? null : (
      <CoordinatorCard key={reader.id} reader={reader} coordinator={reader.coordinator} topic={topic} {...card} />
    ),
  );
}

function Readers({ sections, isDense }: { readonly sections: readonly TopicSection[]; readonly isDense: boolean }) {
  return (
    <div className="readers" data-cards data-scrolls>
      {sections.flatMap(({ topic, role, readers }) =>
        readers.map((reader) => {
          const key = `${topic} ${reader.isGroup} ${reader.id}`;
          if (!reader.isOpen) return <ReaderRow key={key} reader={reader} />;
          if (reader.share !== undefined)
            return <ShareGroupCard key={key} reader={reader} group={reader.share} topic={topic} />;
          return <ReaderCard key={key} reader={reader} topic={topic} isDense={isDense} isOutput={role === 'output'} />;
        }),
      )}
    </div>
  );
}
