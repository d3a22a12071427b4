import { memo, useMemo, useRef } from 'react';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { focusPartition, brokerOutlines, focusKey, isQuorumShown } from '../../../app/store/selectors.ts';
import { TopicLine } from './TopicLine.tsx';
import { ProducerCard, ProducerProgress } from './ProducerCard.tsx';
import { ConsumerCard } from './ConsumerCard.tsx';
import { ExternalCards, NoClientsCard } from './ExternalCards.tsx';
import type { PartitionView } from '../../../projection/view.ts';
import { useSize } from '../../interactions/use-size.ts';
import { layoutSimple, type SimpleForm } from '../../layout/simple-layout.ts';
import { SimpleBrokerCard } from './SimpleBrokerCard.tsx';
import { SimpleLinks } from './SimpleLinks.tsx';
import { WatermarkLine } from './WatermarkLine.tsx';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { QuorumCards } from './QuorumCards.tsx';
import { MessageTrace } from '../../messages/MessageTrace.tsx';
import { externalCards } from '../shared/external-status.ts';
import { byZone, zoneColumnsOf } from '../../layout/zone-layout.ts';
import { CrossZoneFigure, ZoneBar, ZoneFrames } from './Zones.tsx';

/** Draws one partition: its producer, its replica on each broker, and its consumer. */
export const SimpleStage = memo(function SimpleStage({ form }: { readonly form: SimpleForm }) {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const revealed = usePlayground((state) => state.uiState.revealed);
  const awaitsClients = usePlayground(
    ({ view, status }) => status?.host === 'served' && view.producers.length + view.externals.length === 0,
  );
  const anyProducer =
    usePlayground(({ view }) => view.producers.length > 0 || view.externals.some(({ side }) => side === 'producer')) ||
    awaitsClients;
  const anyConsumer = usePlayground(
    ({ view }) => view.consumers.length > 0 || externalCards(view.externals, 'consumer').length > 0,
  );
  const hasSeveralConsumers = usePlayground(({ view }) => view.consumers.length > 1);
  const [hasProducer, hasConsumer] = [
    anyProducer && revealed?.producers !== false,
    anyConsumer && revealed?.consumers !== false,
  ];
  // A client that a lesson has not introduced yet keeps its column, so that the brokers do not move when it appears.
  const classes = [
    'simple-stage',
    form,
    revealed !== null && 'in-lesson',
    anyProducer && 'with-producer',
    anyConsumer && 'with-consumer',
    hasConsumer && hasSeveralConsumers && 'with-consumers',
  ];
  return (
    <section className={classes.filter(Boolean).join(' ')} aria-label={strings.stage.label}>
      <div className="simple-producer">
        {hasProducer ? <ProducerCard partition={partition} /> : null}
        {awaitsClients ? <NoClientsCard /> : <ExternalCards side="producer" />}
      </div>
      <Brokers
        partition={partition}
        isNarrow={form === 'narrow'}
        hasProducer={hasProducer && form !== 'narrow'}
        hasConsumer={hasConsumer && form === 'wide'}
      />
      <div className="simple-progress">
        {hasProducer ? (
          <ProducerProgress partition={partition}>
            <MessageTrace />
          </ProducerProgress>
        ) : null}
      </div>
      <div className="simple-consumer">
        {hasConsumer ? <ConsumerCard partition={partition} /> : null}
        <ExternalCards side="consumer" />
      </div>
    </section>
  );
});

/** A larger cluster shows only the brokers that have a replica of the partition. */
const MAX_BROKERS = 7;

interface BrokersProps {
  readonly partition: PartitionView | null;
  readonly isNarrow: boolean;
  /** Whether the client is at its side of the brokers, where a link can reach it. */
  readonly hasProducer: boolean;
  readonly hasConsumer: boolean;
}

function Brokers({ partition, isNarrow, ...clients }: BrokersProps) {
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const all = usePlayground(brokerOutlines);
  const detailRows = usePlayground(
    ({ uiState: { revealed } }) =>
      [revealed?.offsets, revealed?.epochs, revealed?.disk, revealed?.metadata].filter(Boolean).length,
  );
  const replicas = partition?.replicas;
  const showsQuorum = usePlayground(isQuorumShown);
  const zones = usePlayground(({ view }) => view.zones);
  const servers = usePlayground(({ view }) => view.run.servers);
  const brokers = useMemo(
    () => byZone(all, zones).map(({ host, brokerId }) => ({ host, hasReplica: replicas?.includes(brokerId) === true })),
    [all, zones, replicas],
  );
  const columns = useMemo(
    () =>
      isNarrow
        ? null
        : zoneColumnsOf(
            zones,
            brokers,
            servers.map(({ host }) => host),
          ),
    [isNarrow, zones, brokers, servers],
  );
  const layout = useMemo(() => {
    if (size !== null && columns !== null)
      return layoutSimple({ ...size, isNarrow, brokers: columns.slots, detailRows, headHeight: columns.headHeight });
    const hosting = brokers.filter(({ hasReplica }) => hasReplica);
    const shown =
      brokers.length <= MAX_BROKERS ? brokers : (hosting.length > 0 ? hosting : brokers).slice(0, MAX_BROKERS);
    return size === null ? null : layoutSimple({ ...size, isNarrow, brokers: shown, detailRows });
  }, [brokers, columns, size, isNarrow, detailRows]);
  return (
    <>
      <TopicLine partition={partition} gutters={layout?.gutters} />
      <div
        ref={area}
        className="simple-brokers"
        style={isNarrow ? { height: layout?.height } : { minHeight: layout?.minHeight, marginTop: columns?.headHeight }}
      >
        {layout === null || columns === null ? null : <ZoneFrames columns={columns} layout={layout} />}
        {layout?.cards.map((card) => (
          <SimpleBrokerCard key={card.host} card={card} layout={layout} partition={partition} />
        ))}
        {layout === null || layout.lanes === null || partition === null ? null : (
          <svg className="simple-overlay" width={layout.width} height={layout.height} aria-hidden="true">
            <SimpleLinks
              layout={layout}
              partition={partition}
              hasProducer={clients.hasProducer}
              hasConsumer={clients.hasConsumer}
            />
            <WatermarkLine layout={layout} partition={partition} hasLabels={!isNarrow} />
          </svg>
        )}
      </div>
      <div className="simple-servers">
        {columns === null ? <ZoneBar /> : null}
        {showsQuorum ? <QuorumCards /> : null}
      </div>
      <Legend hasZones={columns !== null} />
    </>
  );
}

function Legend({ hasZones }: { readonly hasZones: boolean }) {
  const { simple } = useStrings().stage;
  const highWatermark = usePlayground((state) => highWatermarkOf(state.view, focusKey(state) ?? ''));
  const hiddenCount = usePlayground((state) =>
    state.view.brokers.length <= MAX_BROKERS
      ? 0
      : state.view.brokers.length - Math.min(MAX_BROKERS, focusPartition(state)?.replicas.length ?? MAX_BROKERS),
  );
  return (
    <p className="simple-legend">
      <span className="watermark">{`${simple.highWatermark}: ${simple.offset(highWatermark)}`}</span>
      <span className="committed">{simple.committed}</span>
      <span className="uncommitted">{simple.uncommitted}</span>
      {hasZones ? <CrossZoneFigure /> : hiddenCount === 0 ? null : <span>{simple.moreBrokers(hiddenCount)}</span>}
    </p>
  );
}
