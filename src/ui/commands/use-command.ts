import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { showNotice } from '../components/notices.ts';

/** The progress of a dialog's command. */
export type CommandProgress =
  | { readonly step: 'none' }
  | { readonly step: 'waiting'; readonly commandId: number }
  /** `error` is Kafka's error name, or empty if the world rejected the command. */
  | { readonly step: 'refused'; readonly error: string; readonly message: string };

interface CommandHandle {
  readonly progress: CommandProgress;
  give(command: Command): void;
}

/**
 * Issues a dialog's command and tracks its progress, with `byKafka` until Kafka responds. On success it calls `onDone`
 * or closes the dialog. The notice shows the text from `onDone` (none if null), or else Kafka's response.
 */
export function useCommand(answered: 'byKafka' | 'byWorld', onDone?: () => string | null | undefined): CommandHandle {
  const { playground } = usePage();
  const done = useEffectEvent(() => {
    if (onDone !== undefined) return onDone();
    setUiState(playground.store, { dialog: null });
    return undefined;
  });
  const [progress, setProgress] = useState<CommandProgress>({ step: 'none' });
  const commandId = progress.step === 'waiting' ? progress.commandId : null;
  const answer = usePlayground((state) =>
    commandId === null ? null : findCommandResult(state.view.events, commandId),
  );
  useEffect(() => {
    if (answer === null) return;
    if (answer.event.type === 'CommandRefused')
      setProgress({ step: 'refused', error: answer.event.error, message: answer.event.message });
    else if (answer.event.type === 'CommandDone') {
      setProgress({ step: 'none' });
      const summary = done();
      if (summary !== null) showNotice({ kind: 'done', text: summary ?? answer.event.text });
    }
  }, [answer]);
  const give = (command: Command): void => {
    const { dialog } = playground.store.getState().uiState;
    void playground.session.send(command).then((outcome) => {
      if (!outcome.ok) setProgress({ step: 'refused', error: '', message: outcome.reason });
      else if (answered === 'byKafka') setProgress({ step: 'waiting', commandId: outcome.commandId });
      else if (playground.store.getState().uiState.dialog === dialog) setUiState(playground.store, { dialog: null });
    });
  };
  return { progress, give };
}
