import { Fragment, useDeferredValue, useState } from 'react';
import { kindOfNote, NOTE_KINDS } from '../../kafka-tools/import/import-notes.ts';
import type { ImportResult } from '../../app/files/parse-import.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { isRecording } from '../../scenario/recording/recording.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { ImportFiles } from './ImportFiles.tsx';
import { useImport } from './use-import.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { teachingDialogFor } from '../../app/files/teaching-files.ts';
import { noteStrings } from '../../kafka-tools/import/note-strings.ts';
import { ConnectionCheck } from '../connections/ConnectionCheck.tsx';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

/** A longer recording is not put into the text area, where it would freeze the page. */
const MAX_SHOWN_RECORDING_CHARS = 100_000;

/** Imports a scenario, a link, a recording, config files or the output of Kafka's tools, with a preview. */
export function OpenDialog() {
  const { playground } = usePage();
  const { sharing: strings, served } = useStrings();
  const text = usePlayground((state) => state.uiState.given);
  const files = usePlayground((state) => state.uiState.givenFiles);
  const [withProducers, setWithProducers] = useState(true);
  const read = useDeferredValue(text);
  const { given, isResolving } = useImport(read, files, withProducers);
  const take = (source: string): void =>
    setUiState(playground.store, { dialog: teachingDialogFor(source) ?? 'open', given: source });
  const openRun = (run: SharedRun): void => {
    setUiState(playground.store, { dialog: null, given: '', givenFiles: [] });
    playground.openRun(run);
  };
  const open = (): void => {
    if (given?.ok !== true) return;
    if (given.kind !== 'recording') return openRun(given.run);
    const { title, hint, ends } = served.recording;
    openRun({ ...given.run, intro: { title, note: `${hint} ${ends[given.end]}`.trim() } });
  };
  return (
    <Modal
      help="check/import"
      title={strings.open}
      submit={strings.openIt}
      disabled={given?.ok !== true}
      onSubmit={open}
    >
      <p className="note">{strings.openHint}</p>
      <textarea
        className="shared-text mono"
        aria-label={strings.openText}
        rows={files.length === 0 ? 8 : 3}
        wrap="off"
        spellCheck={false}
        value={text.length > MAX_SHOWN_RECORDING_CHARS && isRecording(text) ? '' : text}
        placeholder={
          'compose.yml, server.properties, application.yml\nkafka-topics.sh --describe\nkafka-consumer-groups.sh --describe --all-groups\nkafka-reassign-partitions.sh --generate …'
        }
        onChange={(event) => take(event.currentTarget.value)}
      />
      <ImportFiles />
      {given?.ok === true && given.run.scenario.containers !== undefined ? (
        <ConnectionCheck scenario={given.run.scenario} onOpen={openRun} />
      ) : null}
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
      {given?.ok === false ? <UpdateOffer text={text} /> : null}
      {given === null ? null : given.ok ? <ImportPreview given={given} /> : <ImportError given={given} />}
    </Modal>
  );
}

/** Previews the imported cluster and lists what was read, assumed and left out. */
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
      {NOTE_KINDS.map((kind) => {
        const texts = given.notes
          .filter((note) => kindOfNote(note) === kind)
          .map((note) => noteStrings(note)[language]);
        return texts.length === 0 ? null : (
          <Fragment key={kind}>
            {given.kind === 'cluster' ? <h4>{strings.openNotes[kind]}</h4> : null}
            <ul className="plan">
              {texts.map((text) => (
                <li key={text}>{text}</li>
              ))}
            </ul>
          </Fragment>
        );
      })}
    </section>
  );
}

function ImportError({ given }: { readonly given: Extract<ImportResult, { ok: false }> }) {
  const strings = useStrings().sharing;
  const { place, reason, file } = given;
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
        {(file ?? where) === null ? null : <b>{[file, where].filter(Boolean).join(': ')}</b>}
        <p>{reason}</p>
      </div>
    </div>
  );
}
