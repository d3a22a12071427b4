import { useShallow } from 'zustand/react/shallow';
import { brokerByHost } from '../../../app/store/selectors.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { replicaOn } from '../../../projection/lookup.ts';
import type { StoryMessage, StoryView } from '../../../projection/story/story-view.ts';
import type { BrokerView, PartitionView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { SimpleCard } from '../../layout/simple-layout.ts';
import { replicaLink, type Requester } from '../../layout/simple-links.ts';
import { readerOf } from './partition-clients.ts';
import type { ReplicaScene } from './use-replica-scene.ts';

interface WaitingPlacesProps {
  readonly scene: ReplicaScene;
  readonly card: SimpleCard;
  readonly partition: PartitionView;
  readonly broker: BrokerView;
}

/** A narrower card has no space for a name beside a waiting request. */
const MIN_WIDTH_FOR_NAMES = 205;

/** Fills the top of the leader's card: a name for each waiting place, or why no request waits there. */
export function WaitingPlaces(props: WaitingPlacesProps) {
  const { simple } = useStrings().stage;
  const { scene, card, broker } = props;
  if (isDown(broker)) return <DownLeader {...props} />;
  return (
    <>
      {scene.layout.hasCaption ? (
        <p className="waiting-caption">
          {card.width < MIN_WIDTH_FOR_NAMES ? simple.waitingRequests : simple.waitingAtLeader}
        </p>
      ) : null}
      {card.width < MIN_WIDTH_FOR_NAMES ? null : <RequesterNames {...props} />}
    </>
  );
}

function DownLeader({ broker, partition, card }: WaitingPlacesProps) {
  const { stage } = useStrings();
  // Requests that were lost in their waiting places are drawn there for a moment.
  const hasLostRequests = usePlayground(
    ({ stageStory }) =>
      stageStory?.messages.some(
        ({ state, server, isLabelled, arrivesUs, lostUs }) =>
          state === 'lost' && server === broker.host && (isLabelled || (lostUs ?? 0) > arrivesUs),
      ) === true,
  );
  const space = card.tank.y - card.y;
  return hasLostRequests && space < 100 ? null : (
    <div className="down-leader-note" style={{ height: space }}>
      <p className="state">
        <Icon name="cross" size={12} />
        <span>{stage.processes[broker.process]}</span>
      </p>
      {partition.leader === broker.brokerId && !hasLostRequests && space > 70 ? (
        <p>{stage.simple.staysLeader}</p>
      ) : null}
    </div>
  );
}

function RequesterNames({ scene, card, partition, broker }: WaitingPlacesProps) {
  const { stage, story } = useStrings();
  const { simple } = stage;
  const { layout, rows } = scene;
  const diverged = usePlayground(({ stageStory }) =>
    scene.details.epochs ? divergedFetch(stageStory, partition, broker) : undefined,
  );
  const needed = usePlayground(useShallow((state) => neededBrokers(state, partition, broker)));
  const readsHere = usePlayground(({ view }) => {
    const position = readerOf(view, partition.key)?.positions.find(({ key }) => key === partition.key);
    return (position?.readReplica ?? broker.brokerId) === broker.brokerId;
  });
  const runningIds = usePlayground(
    useShallow(({ view }) =>
      layout.cards.map(({ host }) => {
        const follower = brokerByHost(view, host);
        return follower === null || isDown(follower) ? null : follower.brokerId;
      }),
    ),
  );
  const name = (from: Requester, text: string, className = 'requester-name') => {
    const { waitingPlace, isFromLeft, row } = replicaLink(layout, rows, from, card);
    return (
      <p
        key={row}
        className={className}
        style={{ top: waitingPlace.y - card.y - 10, textAlign: isFromLeft ? 'right' : 'left' }}
      >
        {text}
      </p>
    );
  };
  return (
    <>
      {needed === null || !scene.hasProducer ? null : name('producer', simple.needs(needed), 'requester-name needs')}
      {scene.hasConsumer && readsHere ? name('consumer', simple.consumer) : null}
      {[2, 3].map((row) => {
        const followers = layout.cards.filter(({ host }) => rows.get(host) === row);
        const [first] = followers;
        const [id, ...others] = followers.flatMap((follower) => runningIds[layout.cards.indexOf(follower)] ?? []);
        if (first === undefined || id === undefined) return null;
        const sent = followers.some(({ host }) => host === diverged?.client) ? diverged?.content : undefined;
        if (sent?.kind === 'fetch' && sent.offset !== null && sent.lastEpoch !== undefined)
          return name(first, `${story.messages.sent(sent.offset)}, ${story.messages.lastEpoch(sent.lastEpoch)}`);
        return name(first, others.length === 0 ? stage.broker(id) : simple.followerCount(others.length + 1));
      })}
    </>
  );
}

/** Returns the Fetch request to which the leader's response with a diverging epoch is travelling back, if there is one. */
function divergedFetch(story: StoryView | null, { key }: PartitionView, leader: BrokerView): StoryMessage | undefined {
  const response = story?.messages.find(
    (one) =>
      one.content.kind === 'diverged' && one.state === 'travelling' && one.key === key && one.server === leader.host,
  );
  if (story === null || response === undefined) return undefined;
  return story.steps
    .flatMap((step) => (step.kind === 'message' ? step.message : []))
    .findLast(
      (one) =>
        one.content.kind === 'fetch' && one.key === key && one.client === response.client && one.server === leader.host,
    );
}

/** Returns the in-sync followers that a waiting acks=all Produce request still needs, or null if none is of interest. */
function neededBrokers(
  { view, focus, stageStory }: PlaygroundState,
  partition: PartitionView,
  leader: BrokerView,
): readonly number[] | null {
  const { key } = partition;
  const required = focus?.key === key ? focus.requiredOffset : null;
  const replica = replicaOn(leader, key);
  const waiting = stageStory?.messages.find(
    (one) => one.state === 'waiting' && one.content.kind === 'produce' && one.key === key && one.server === leader.host,
  );
  if (required === null || replica === undefined || waiting === undefined) return null;
  if (!waiting.isLabelled && diagnosisOf(partition, view).kind !== 'stalled') return null;
  const needed = replica.followers
    .filter(({ brokerId, logEndOffset }) => replica.isr.includes(brokerId) && (logEndOffset ?? -1) < required)
    .map(({ brokerId }) => brokerId);
  return needed.length === 0 ? null : needed.toSorted((a, b) => a - b);
}
