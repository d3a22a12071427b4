import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { showNotice } from '../components/notices.ts';

/** The progress of a dialog's command. */
export type CommandProgress =
  | { readonly step: 'none' }
  | { readonly step: 'waiting'; readonly commandIds: readonly number[] }
  /** `error` is Kafka's error name, or empty if the world rejected the command. */
  | { readonly step: 'refused'; readonly error: string; readonly message: string };

interface CommandHandle {
  readonly progress: CommandProgress;
  give(...commands: readonly Command[]): void;
}

/**
 * Issues a dialog's commands and tracks their progress, with `byKafka` until Kafka has responded to all. On success it
 * calls `onDone` or closes the dialog. The notice shows the text from `onDone`, or else Kafka's response.
 */
export function useCommand(answered: 'byKafka' | 'byWorld', onDone?: () => string | undefined): CommandHandle {
  const { playground } = usePage();
  const [progress, setProgress] = useState<CommandProgress>({ step: 'none' });
  const commandIds = progress.step === 'waiting' ? progress.commandIds : [];
  const resultsIn = ({ view }: PlaygroundState) =>
    commandIds.flatMap((id) => findCommandResult(view.events, id)?.event ?? []);
  const resultCount = usePlayground((state) => resultsIn(state).length);
  const takeResults = useEffectEvent(() => {
    const results = resultsIn(playground.store.getState());
    const rejected = results.find((result) => result.type === 'CommandRefused');
    if (rejected !== undefined)
      return setProgress({ step: 'refused', error: rejected.error, message: rejected.message });
    const done = results.filter((result) => result.type === 'CommandDone');
    // The view keeps only recent events, so it may never hold all results at once.
    const left = commandIds.filter((id) => !done.some(({ commandId }) => commandId === id));
    if (left.length > 0) return setProgress({ step: 'waiting', commandIds: left });
    setProgress({ step: 'none' });
    if (onDone === undefined) setUiState(playground.store, { dialog: null });
    showNotice({ kind: 'done', text: onDone?.() ?? done.map(({ text }) => text).join('\n') });
  });
  useEffect(() => {
    if (resultCount > 0) takeResults();
  }, [resultCount, progress]);
  const give = (...commands: readonly Command[]): void => {
    const { dialog } = playground.store.getState().uiState;
    void Promise.all(commands.map((command) => playground.session.send(command))).then((outcomes) => {
      const rejected = outcomes.find((outcome) => !outcome.ok);
      if (rejected !== undefined) setProgress({ step: 'refused', error: '', message: rejected.reason });
      else if (answered === 'byKafka')
        setProgress({
          step: 'waiting',
          commandIds: outcomes.flatMap((outcome) => (outcome.ok ? outcome.commandId : [])),
        });
      else if (playground.store.getState().uiState.dialog === dialog) setUiState(playground.store, { dialog: null });
    });
  };
  return { progress, give };
}
