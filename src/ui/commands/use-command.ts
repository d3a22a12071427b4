import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { showNotice } from '../components/notices.ts';

/** The progress of a dialog's command. */
export type CommandProgress =
  | { readonly step: 'none' }
  | { readonly step: 'waiting'; readonly commandId: number; readonly next: readonly Command[] }
  /** `error` is Kafka's error name, or empty if the world rejected the command. */
  | { readonly step: 'refused'; readonly error: string; readonly message: string };

interface CommandHandle {
  readonly progress: CommandProgress;
  /** With `byKafka`, each of the `next` commands is issued once the one before it has succeeded. */
  give(command: Command, next?: readonly Command[]): void;
}

/**
 * Issues a dialog's command and tracks its progress, with `byKafka` until Kafka responds. On success it calls `onDone`
 * or closes the dialog. The notice shows the text from `onDone`, or else Kafka's response.
 */
export function useCommand(answered: 'byKafka' | 'byWorld', onDone?: () => string | undefined): CommandHandle {
  const { playground } = usePage();
  const [progress, setProgress] = useState<CommandProgress>({ step: 'none' });
  const commandId = progress.step === 'waiting' ? progress.commandId : null;
  const answer = usePlayground((state) =>
    commandId === null ? null : findCommandResult(state.view.events, commandId),
  );
  const give = (command: Command, next: readonly Command[] = []): void => {
    const { dialog } = playground.store.getState().uiState;
    void playground.session.send(command).then((outcome) => {
      if (!outcome.ok) setProgress({ step: 'refused', error: '', message: outcome.reason });
      else if (answered === 'byKafka') setProgress({ step: 'waiting', commandId: outcome.commandId, next });
      else if (playground.store.getState().uiState.dialog === dialog) setUiState(playground.store, { dialog: null });
    });
  };
  const proceed = useEffectEvent((text: string) => {
    const [command, ...next] = progress.step === 'waiting' ? progress.next : [];
    if (command !== undefined) return give(command, next);
    setProgress({ step: 'none' });
    if (onDone === undefined) setUiState(playground.store, { dialog: null });
    showNotice({ kind: 'done', text: onDone?.() ?? text });
  });
  useEffect(() => {
    if (answer === null) return;
    if (answer.event.type === 'CommandRefused')
      setProgress({ step: 'refused', error: answer.event.error, message: answer.event.message });
    else if (answer.event.type === 'CommandDone') proceed(answer.event.text);
  }, [answer]);
  return { progress, give };
}
