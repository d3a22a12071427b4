import { memo, useMemo, useRef } from 'react';
import { isFigure } from '../../../app/store/selectors.ts';
import { drawnSender, shownSender } from '../../../app/store/shown-producer.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { SenderView } from '../../../projection/producer/sender-view.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSize, type Size } from '../../interactions/use-size.ts';
import { linkOutline } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { SubjectMark } from '../shared/SubjectMark.tsx';
import { boxStyle } from '../simple/box-style.ts';
import { Application, Partitioner, ProcessName } from './Application.tsx';
import { BrokerCard, LoseAcknowledgment } from './BrokerCard.tsx';
import { BufferMemory } from './BufferMemory.tsx';
import { CodecComparison } from './codecs/CodecComparison.tsx';
import { ColumnHeads } from './ColumnHeads.tsx';
import { FoldedPartitions, PartitionQueue } from './PartitionQueue.tsx';
import { frameContentOf, producerFrame, type FrameContent, type ProducerFrame } from './producer-frame.ts';
import { linkIntoRow, linkOutOfRow, networkLink } from './producer-links.ts';
import { RequestLane } from './RequestLane.tsx';
import '../../theme/close-ups.css';
import '../../theme/producer-stage.css';

/** Draws the inside of one producer, or the comparison of the codecs. */
export const ProducerStage = memo(function ProducerStage({ size, isEmbedded, subject }: DrawingProps) {
  const isComparing = usePlayground(({ uiState }) => uiState.comparedSample !== null);
  return isComparing ? (
    <CodecComparison size={size} isEmbedded={isEmbedded} />
  ) : (
    <Inside isEmbedded={isEmbedded} subject={subject} />
  );
});

function Inside({ isEmbedded, subject }: Omit<DrawingProps, 'size'>) {
  const strings = usePanelStrings().producer;
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const sender = usePlayground(drawnSender);
  const hasSender = usePlayground((state) => shownSender(state) !== null);
  return (
    <section className="producer-stage" aria-label={strings.label} data-drawing>
      <div className="producer-subject">{subject}</div>
      <div ref={area} className="producer-area">
        {hasSender ? null : <p className="producer-note">{strings.none}</p>}
        {sender === null || size === null ? null : <Scene sender={sender} size={size} isEmbedded={isEmbedded} />}
      </div>
    </section>
  );
}

function Scene({
  sender,
  size,
  isEmbedded,
}: {
  readonly sender: SenderView;
  readonly size: Size;
  readonly isEmbedded: boolean;
}) {
  const strings = usePanelStrings().producer;
  // The frame keeps its identity while the layout is the same, so that unchanged parts are not rendered again.
  const content = JSON.stringify({ ...frameContentOf(sender), isFigure: usePlayground(isFigure) });
  const frame = useMemo(
    () => producerFrame(size, JSON.parse(content) as FrameContent, isEmbedded),
    [size, content, isEmbedded],
  );
  const servers = sender.lanes.map(({ brokerId }) => brokerHost(brokerId)).join();
  const route = useMemo(() => routerOf(frame, servers.split(',')), [frame, servers]);
  const { host, rows, lanes, configs, inside, isReal } = sender;
  const [firstRow] = frame.rows;
  return (
    <div className={`producer-scene on-${frame.form}`} style={{ height: frame.height }} data-producer={host}>
      <div
        className={inside === null && !isReal ? 'producer-process gone' : 'producer-process'}
        style={boxStyle(frame.process)}
      />
      <Links frame={frame} sender={sender} />
      <ColumnHeads
        frame={frame}
        host={host}
        configs={configs}
        identity={sender.identity}
        fatalError={inside?.fatalError ?? null}
        otherRequests={sender.otherRequests}
      />
      <Application
        box={frame.application}
        host={host}
        isReal={isReal}
        blocked={inside?.blocked ?? null}
        failure={sender.failure}
      />
      <Partitioner box={frame.partitioner} host={host} isReal={isReal} placement={inside?.placement ?? null} />
      <ProcessName box={frame.name} host={host} />
      {rows.length > 0 || firstRow === undefined ? null : (
        <p className="producer-card producer-note" style={boxStyle(firstRow)}>
          {strings.rows.none}
        </p>
      )}
      {rows.map((row, i) => (
        <PartitionQueue
          key={row.key}
          box={frame.rows[i]}
          host={host}
          row={row}
          batchSizeBytes={configs?.batchSizeBytes ?? null}
        />
      ))}
      <FoldedPartitions box={frame.folded} folded={sender.folded} />
      {frame.memory === null ? null : <BufferMemory box={frame.memory} host={host} configs={configs} inside={inside} />}
      {lanes.map((lane, i) => (
        <RequestLane
          key={lane.brokerId}
          box={frame.lanes[i]?.requests}
          host={host}
          lane={lane}
          maxInFlight={configs?.maxInFlight ?? null}
        />
      ))}
      {lanes.map(({ brokerId, partitions }, i) => (
        <BrokerCard
          key={brokerId}
          box={frame.lanes[i]?.broker}
          client={host}
          brokerId={brokerId}
          partitions={partitions}
        />
      ))}
      <LoseAcknowledgment box={frame.fault} host={host} />
      <StoryMessages route={route} />
      <SubjectMark scene={frame} />
    </div>
  );
}

function routerOf({ lanes, form }: ProducerFrame, servers: readonly string[]): MessageRouter {
  return ({ server }) => {
    const lane = lanes[servers.indexOf(server)];
    return lane && { path: networkLink(lane), isCompact: form !== 'wide' && form !== 'medium' };
  };
}

function Links({ frame, sender }: { readonly frame: ProducerFrame; readonly sender: SenderView }) {
  const chosenKey = sender.inside?.placement?.key;
  const links = [
    ...frame.lanes.map((lane) => ({ path: networkLink(lane), isUsed: false })),
    ...sender.rows.flatMap(({ key }, i) => {
      const box = frame.rows[i];
      return [
        { path: box === undefined || sender.isReal ? null : linkIntoRow(frame, box), isUsed: key === chosenKey },
        { path: linkOutOfRow(frame, sender, i), isUsed: false },
      ];
    }),
  ];
  return (
    <svg className="producer-links" aria-hidden="true">
      {links.map(
        ({ path, isUsed }, i) => path && <path key={i} className={isUsed ? 'used' : undefined} d={linkOutline(path)} />,
      )}
    </svg>
  );
}
