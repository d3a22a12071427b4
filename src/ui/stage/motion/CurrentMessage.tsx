import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { LabelParts } from './LabelParts.tsx';
import { labelOf, toneOf, type MessageLabel } from './message-label.ts';
import { useHasOnlyTaughtTerms } from '../../glossary/use-has-only-taught-terms.ts';

/** Names the labelled message that is on its way, for a stage that draws messages as small tokens. */
export function CurrentMessage({ message: given }: { readonly message?: StoryMessage }) {
  const strings = useStrings().story.messages;
  const servers = usePlayground(({ view }) => view.run.servers);
  const message = usePlayground(
    ({ stageStory }) =>
      given ?? stageStory?.messages.find(({ isLabelled, state }) => isLabelled && state !== 'waiting'),
  );
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  if (message === undefined || !hasOnlyTaughtTerms(labelOf(message, strings).text))
    return <p className="current-message" />;
  const [client, server] = endsOf(message, servers, strings);
  return <MessageLine {...{ message, client, server }} label={labelOf(message, strings)} />;
}

interface MessageLineProps {
  readonly message: StoryMessage;
  /** The names of its ends. */
  readonly client: string;
  readonly server: string;
  readonly label: MessageLabel;
}

export function MessageLine({ message, client, server, label }: MessageLineProps) {
  const strings = useStrings().story.messages;
  return (
    <p className="current-message">
      <span className="message-ends">
        {message.isResponse ? strings.between(server, client) : strings.between(client, server)}
      </span>
      <span
        className={`story-message ${message.state} ${toneOf(message)} ${message.isResponse ? 'response' : 'request'}`}
      >
        {message.state === 'lost' ? <Icon name="cross" size={13} /> : null}
        <LabelParts label={label} />
      </span>
    </p>
  );
}

function endsOf(
  { client, server, api, content }: StoryMessage,
  servers: Servers,
  strings: Dictionary['story']['messages'],
): readonly [client: string, server: string] {
  const nameOf = (host: string): string => {
    const id = brokerIdOf(servers, host);
    return id === null ? host : strings.broker(id);
  };
  if (api === 'LeaderAndIsr') return [strings.controller, nameOf(server)];
  if (content.link !== 'session' && content.link !== 'controller') return [nameOf(client), nameOf(server)];
  // Kafka's APIs are capitalised, and ZooKeeper's operations are not.
  const isZooKeeper = content.kind === 'brokersChanged' || /^[a-z]/.test(api);
  return [nameOf(client), isZooKeeper ? strings.zooKeeper : strings.controller];
}
