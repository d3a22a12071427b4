import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import type { StoryMessage, StoryStep } from '../../projection/story/story-view.ts';
import type { TraceEvent } from '../../projection/view.ts';
import type { Dictionary } from '../i18n/en.ts';

type Strings = Dictionary['story']['pace']['until'];

/** Says which step Auto is hurrying towards. */
export function awaitedText(step: StoryStep, servers: Servers, strings: Strings): string {
  return step.kind === 'decision' ? decisionText(step.event, strings) : messageText(step.message, servers, strings);
}

function decisionText(event: TraceEvent, strings: Strings): string {
  switch (event.type) {
    case 'BrokerSessionExpired':
      return strings.brokerSession(event.brokerId);
    case 'ZooKeeperSessionClosed':
      return event.expired ? strings.zooKeeperSession : strings.nextStep;
    case 'ZooKeeperSessionExpiring':
      return strings.zooKeeperSession;
    case 'RaftRoleChanged':
      return strings.timeout;
    case 'GroupMemberRemoved':
      return event.reason === 'sessionExpired' ? strings.memberSession(event.clientId) : strings.memberRemoved;
    case 'ShareMemberRemoved':
      return strings.memberRemoved;
    case 'LeaderElected':
    case 'ControllerActivated':
    case 'ControllerElected':
    case 'ZooKeeperLeaderEstablished':
      return strings.election;
    case 'IsrChanged':
      return strings.isrChange;
    case 'BrokerUnfenced':
      return strings.unfenced(event.brokerId);
    case 'GroupAssigned':
      return strings.assignment;
    case 'RecordProcessed':
    case 'ShareRecordProcessed':
      return strings.processed;
    case 'TransactionTimedOut':
      return strings.timeout;
    default:
      return strings.nextStep;
  }
}

function messageText(
  { client, api, content, isResponse, state }: StoryMessage,
  servers: Servers,
  strings: Strings,
): string {
  if (state === 'lost') return strings.nextStep;
  if (content.kind === 'join') return strings.join(client);
  if (content.kind === 'assign') return strings.assignment;
  if (content.kind === 'commit') return strings.commit(client);
  if (content.kind === 'alterIsr') return strings.isrChange;
  const brokerId = brokerIdOf(servers, client);
  if (content.kind === 'register' && brokerId !== null) return strings.register(brokerId);
  if (content.link === 'session' || content.kind === 'controlPlane') return strings.nextStep;
  if (api.endsWith('Heartbeat') && content.link === 'coordinator') return strings.heartbeat(client);
  return isResponse
    ? strings.response(api)
    : strings.request(brokerId === null ? client : strings.broker(brokerId), api);
}
