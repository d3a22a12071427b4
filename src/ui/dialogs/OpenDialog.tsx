import { useDeferredValue, useState } from 'react';
import { noteStrings } from '../../kafka-tools/import/import-notes.ts';
import type { ImportResult } from '../../app/files/parse-import.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { isRecording } from '../../scenario/recording/recording.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { useImport } from './use-import.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { teachingDialogFor } from '../../app/files/teaching-files.ts';

/** A longer recording is not put into the text area, where it would freeze the page. */
const MAX_SHOWN_RECORDING_CHARS = 100_000;

/** Imports a scenario, a link, a recording or the output of Kafka's tools, with a preview. */
export function OpenDialog() {
  const { playground } = usePage();
  const { sharing: strings, served } = useStrings();
  const [text, setText] = useState(() => playground.store.getState().uiState.given);
  const [withProducers, setWithProducers] = useState(true);
  const read = useDeferredValue(text);
  const { given, isResolving } = useImport(read, withProducers);
  const take = (source: string): void => {
    const dialog = teachingDialogFor(source);
    if (dialog === null) setText(source);
    else setUiState(playground.store, { dialog, given: source });
  };
  const open = (): void => {
    if (given?.ok !== true) return;
    setUiState(playground.store, { dialog: null });
    if (given.kind !== 'recording') return playground.openRun(given.run);
    const { title, hint, ends } = served.recording;
    playground.openRun({ ...given.run, intro: { title, note: `${hint} ${ends[given.end]}`.trim() } });
  };
  return (
    <Modal title={strings.open} submit={strings.openIt} disabled={given?.ok !== true} onSubmit={open}>
      <p className="note">{strings.openHint}</p>
      <textarea
        className="shared-text mono"
        aria-label={strings.openText}
        rows={8}
        wrap="off"
        spellCheck={false}
        value={text.length > MAX_SHOWN_RECORDING_CHARS && isRecording(text) ? '' : text}
        placeholder={
          'kafka-topics.sh --describe\nkafka-consumer-groups.sh --describe --all-groups\nkafka-reassign-partitions.sh --generate …'
        }
        onChange={(event) => take(event.currentTarget.value)}
      />
      <TextFileButton onText={take} />
      {given?.ok === true && given.kind === 'cluster' ? (
        <label className="field check">
          <input
            type="checkbox"
            checked={withProducers}
            onChange={(event) => setWithProducers(event.currentTarget.checked)}
          />
          <span>{strings.openProducers}</span>
        </label>
      ) : null}
      {isResolving ? (
        <p className="note" role="status">
          {strings.openResolving}
        </p>
      ) : null}
      {given === null ? null : given.ok ? <ImportPreview given={given} /> : <ImportError given={given} />}
    </Modal>
  );
}

/** Previews the imported cluster and lists what could not be imported exactly. */
function ImportPreview({ given }: { readonly given: Extract<ImportResult, { ok: true }> }) {
  const strings = useStrings().sharing;
  const language = usePlayground((state) => state.preferences.language);
  const { scenario, commands, script } = given.run;
  const { brokers, topics, producers, consumers, processors = [] } = scenario.cluster;
  const counts = {
    brokers: brokers.length,
    topics: topics.length,
    partitions: topics.reduce((sum, topic) => sum + Math.max(1, topic.partitionCount), 0),
    clients:
      producers.length +
      consumers.length +
      processors.length +
      commands.filter(({ command }) => command.type === 'addExternalClient').length,
    commands: commands.length + (script === 'played' ? scenario.commands.length : 0),
  };
  return (
    <section className="carried" role="status">
      <h3>{scenario.title[language]}</h3>
      <p>
        {given.kind === 'recording'
          ? strings.recordingCounts(counts.brokers, counts.clients, clockText(given.run.momentUs, 'seconds'))
          : strings.openCounts(counts)}
      </p>
      {given.notes.length === 0 ? null : (
        <ul className="plan">
          {given.notes.map((note) => {
            const text = noteStrings(note)[language];
            return <li key={text}>{text}</li>;
          })}
        </ul>
      )}
    </section>
  );
}

function ImportError({ given }: { readonly given: Extract<ImportResult, { ok: false }> }) {
  const strings = useStrings().sharing;
  const { place, reason } = given;
  const where =
    place === null
      ? null
      : place.kind === 'line'
        ? strings.atLine(place.line)
        : place.kind === 'character'
          ? strings.atCharacter(place.character)
          : place.path;
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <div>
        {where === null ? null : <b>{where}</b>}
        <p>{reason}</p>
      </div>
    </div>
  );
}
