import { memo, useCallback, useRef, type CSSProperties, type RefObject } from 'react';
import { useStrings, usePage, usePlayground } from '../../context/playground-context.tsx';
import { focusPartition } from '../../../app/store/selectors.ts';
import { TopicLine } from './TopicLine.tsx';
import { ProducerCard, ProducerProgress } from './ProducerCard.tsx';
import { ClientMenus } from './ClientMenus.tsx';
import { ControllersView } from './ControllersView.tsx';
import { ConsumerCard } from './ConsumerCard.tsx';
import { ExternalCards, NoClientsCard } from './ExternalCards.tsx';
import type { PartitionView } from '../../../projection/view.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { useSize } from '../../interactions/use-size.ts';
import { rightOf } from '../../layout/geometry.ts';
import { simpleFormOf, type SimpleLayout } from '../../layout/simple-layout.ts';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { SimpleBrokerCard } from './SimpleBrokerCard.tsx';
import { SimpleLinks } from './SimpleLinks.tsx';
import { WatermarkLine } from './WatermarkLine.tsx';
import { MessageTrace } from '../../messages/MessageTrace.tsx';
import { externalCards } from '../shared/external-status.ts';
import { CrossZoneFigure, ZoneBar, ZoneFrames } from './Zones.tsx';
import { CurrentMessage } from '../motion/CurrentMessage.tsx';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import { boxStyle } from './box-style.ts';
import { ControllerStrip, useHasStrip } from './ControllerStrip.tsx';
import { IsrOutline } from './IsrOutline.tsx';
import { routeMessage } from './replica-router.ts';
import { SimpleLegend } from './SimpleLegend.tsx';
import { useDestinationInView } from './use-destination-in-view.ts';
import { useReplicaScene, type ReplicaScene } from './use-replica-scene.ts';

/** Draws one partition: its producer, its replica on each broker, its consumer, and the control plane below them. */
export const SimpleStage = memo(function SimpleStage({ size: frame, isEmbedded, subject }: DrawingProps) {
  const form = simpleFormOf(frame.width, { isEmbedded });
  const strings = useStrings();
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const partition = usePlayground(focusPartition);
  const revealed = usePlayground((state) => state.uiState.revealed);
  const awaitsClients = usePlayground(
    ({ view, status }) => status?.host === 'served' && view.producers.length + view.externals.length === 0,
  );
  const anyProducer = usePlayground(
    ({ view }) => view.producers.length > 0 || view.externals.some(({ side }) => side === 'producer'),
  );
  const anyConsumer = usePlayground(
    ({ view }) => view.consumers.length > 0 || externalCards(view.externals, 'consumer').length > 0,
  );
  const hasProducer = anyProducer && revealed?.producers !== false;
  const hasConsumer = anyConsumer && revealed?.consumers !== false;
  const scene = useReplicaScene({ size, form, partition, hasProducer, hasConsumer });
  const layout = scene?.layout;
  // A narrow stage has the clients above and below the scene.
  const columns = form === 'narrow' ? undefined : layout;
  const hasCards = form !== 'small';
  const progress = (
    <div className="simple-progress">
      {hasProducer ? (
        <ProducerProgress partition={partition}>
          <MessageTrace />
        </ProducerProgress>
      ) : null}
    </div>
  );
  return (
    <section
      className={`simple-stage ${form}${revealed === null ? '' : ' in-lesson'}`}
      aria-label={strings.stage.label}
      data-drawing
    >
      <TopicLine
        subject={subject}
        partition={partition}
        left={
          form === 'wide' && layout !== undefined
            ? rightOf(layout.cards.find(({ isLeader }) => isLeader) ?? layout.producer) + 8
            : undefined
        }
      />
      {form === 'narrow' ? <CurrentMessage /> : null}
      {hasCards ? (
        <div className="simple-producer" style={columns && boxStyle(columns.producer)}>
          {hasProducer ? <ProducerCard partition={partition} /> : null}
          {awaitsClients ? <NoClientsCard /> : <ExternalCards side="producer" />}
          {form === 'wide' ? progress : null}
        </div>
      ) : partition === null ? null : (
        <ClientMenus partition={partition} />
      )}
      <div ref={area} className="simple-scene" style={layout && sceneStyle(layout)}>
        {scene === null ? null : <Scene area={area} scene={scene} partition={partition} />}
      </div>
      {hasCards ? (
        <div className="simple-consumer" style={columns && boxStyle(columns.consumer)}>
          {hasConsumer ? <ConsumerCard partition={partition} /> : null}
          <ExternalCards side="consumer" />
          {scene === null ? null : <BelowConsumer scene={scene} partition={partition} />}
        </div>
      ) : null}
      {form === 'narrow' ? progress : null}
      <div className="simple-zones">{scene?.columns === null && hasCards ? <ZoneBar /> : null}</div>
    </section>
  );
});

/** Requests that wait at the leader are no higher than their rows. */
function sceneStyle({ minHeight, linkRows: [first = 0, second] }: SimpleLayout): CSSProperties {
  return { minHeight, '--link-row': second === undefined ? undefined : `${second - first}px` } as CSSProperties;
}

interface SceneProps {
  readonly area: RefObject<HTMLElement | null>;
  readonly scene: ReplicaScene;
  readonly partition: PartitionView | null;
}

/** A narrower consumer's column has no room for the controller's view, which then moves into the strip. */
const MIN_WIDTH_FOR_VIEW = 150;
const MIN_HEIGHT_FOR_VIEW = 240;

function hasViewCard({ layout: { consumer, form }, details, columns }: ReplicaScene): boolean {
  const fits = form === 'wide' && consumer.width >= MIN_WIDTH_FOR_VIEW && consumer.height >= MIN_HEIGHT_FOR_VIEW;
  return details.isSwitchedOn && (form === 'narrow' || (fits && columns === null));
}

function BelowConsumer({ scene, partition }: Omit<SceneProps, 'area'>) {
  if (hasViewCard(scene) && partition !== null) return <ControllersView partition={partition} />;
  if (scene.columns !== null) return <CrossZoneFigure />;
  // With Details, blue means below that replica's own high watermark, so the legend would be wrong.
  return scene.layout.form === 'medium' || scene.details.isSwitchedOn ? null : <SimpleLegend />;
}

function Scene({ area, scene, partition }: SceneProps) {
  const { store } = usePage().playground;
  const { layout, columns, details } = scene;
  const hasStrip = (useHasStrip(partition) || details.isSwitchedOn) && layout.form !== 'small';
  const key = partition?.key ?? '';
  const route = useCallback(
    (message: StoryMessage) => routeMessage({ ...scene, key, hasStrip }, store.getState().view, message),
    [scene, key, hasStrip, store],
  );
  useDestinationInView(area, route);
  return (
    <>
      {columns === null ? null : <ZoneFrames columns={columns} layout={layout} />}
      {partition === null ? null : <IsrOutline layout={layout} partition={partition} />}
      <SimpleLinks scene={scene} partition={partition} hasStrip={hasStrip} />
      {layout.cards.map((card) => (
        <SimpleBrokerCard key={card.host} card={card} scene={scene} partition={partition} />
      ))}
      {partition === null ? null : <WatermarkLine layout={layout} partition={partition} />}
      {hasStrip ? (
        <ControllerStrip
          layout={layout}
          partition={partition}
          showsMetadata={details.metadata}
          showsState={details.isSwitchedOn && !hasViewCard(scene)}
        />
      ) : null}
      <StoryMessages route={route} />
    </>
  );
}
