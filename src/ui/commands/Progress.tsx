import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { awaitedMessage, type AwaitedMessage } from './awaited-message.ts';
import type { CommandProgress } from './use-command.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

/** Shows what a command is waiting for, or its error as Kafka's tools print it. */
export function Progress({ progress }: { readonly progress: CommandProgress }) {
  const strings = useStrings();
  if (progress.step === 'none') return null;
  if (progress.step === 'waiting') return <Waiting />;
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={15} />
      <div>
        <b>{progress.error === '' || progress.error === 'Error' ? strings.dialog.refused : progress.error}</b>
        <p>{progress.message}</p>
      </div>
    </div>
  );
}

function Waiting() {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings();
  const message = usePlayground((state) => awaitedMessage(state.view));
  return (
    <div className="progress" role="status">
      <p>{message === null ? strings.dialog.sending : inFlightText(servers, strings, message)}</p>
      <PausedNote />
    </div>
  );
}

/** Offers a Play button for a paused run, because the dialog covers the playback controls. */
export function PausedNote() {
  const { playground } = usePage();
  const strings = useStrings();
  const isPaused = usePlayground((state) => state.phase === 'paused');
  return isPaused ? (
    <p ref={scrollIntoView} className="progress-paused">
      <span>{strings.dialog.clusterStopped}</span>
      <button type="button" className="btn" onClick={() => playground.session.play()}>
        <Icon name="play" size={13} />
        {strings.timeline.play}
      </button>
    </p>
  ) : null;
}

function scrollIntoView(note: HTMLElement | null): void {
  note?.scrollIntoView({ block: 'nearest' });
}

function inFlightText(servers: Servers, { dialog, stage }: Dictionary, message: AwaitedMessage): string {
  const peer = message.answer ? message.from : message.to;
  const brokerId = brokerIdOf(servers, peer);
  const name = brokerId === null ? peer : stage.broker(brokerId);
  if (message.held) return dialog.heldUp(message.api, name);
  return message.answer ? dialog.answerFrom(message.api, name) : dialog.onTheWay(message.api, name);
}
