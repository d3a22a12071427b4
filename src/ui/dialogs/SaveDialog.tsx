import { createContext, useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import { composeFile } from '../../kafka-tools/export/compose-file.ts';
import { scenarioOfRun, scenarioText } from '../../scenario/links/exported-scenario.ts';
import { realClusterOf } from '../../kafka-tools/export/real-cluster.ts';
import { requestCurrentRun } from '../../app/sharing/current-run.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePanelStrings, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { pngOf, captionOf, exportStageImage, type ExportedImage } from '../picture/stage-image.ts';
import { Modal } from '../components/Modal.tsx';
import { ExportError } from './ExportError.tsx';
import { writeTrace, type TraceExportJob } from './write-trace.ts';

/** Lets a button report an error to the dialog. Null clears it. */
const ReportErrorContext = createContext<(error: unknown) => void>(() => undefined);

/** Exports the run as a scenario, a trace, an image or a Compose file. */
export function SaveDialog() {
  const { playground } = usePage();
  const { sharing: strings, gif } = usePanelStrings();
  const scenario = usePlayground((state) => state.view.run.scenario);
  const name = scenario === '' ? 'highwater' : scenario;
  const [error, setProblem] = useState<unknown>(null);
  const saveScenario = async (): Promise<void> => {
    const saved = scenarioOfRun(await requestCurrentRun(playground));
    saveFile(`${saved.name}.json`, new Blob([scenarioText(saved)], { type: 'application/json' }));
  };
  const saveCompose = async (): Promise<void> => {
    const cluster = realClusterOf(await requestCurrentRun(playground), playground.store.getState().view);
    saveFile('docker-compose.yml', new Blob([composeFile(cluster)], { type: 'application/yaml' }));
  };
  return (
    <Modal help="learn/runs" title={strings.saveAs}>
      {error === null ? null : <ExportError problem={error} />}
      <ReportErrorContext value={setProblem}>
        <ul className="ways">
          <ExportOption title={strings.scenarioFile} hint={strings.scenarioFileHint}>
            <SaveButton onPress={saveScenario}>JSON</SaveButton>
          </ExportOption>
          <TraceExport name={name} />
          <ImageExport name={name} />
          <ExportOption title={gif.title} hint={gif.hint}>
            <button type="button" className="btn" onClick={() => setUiState(playground.store, { dialog: 'gif' })}>
              <Icon name="play" size={13} />
              {gif.open}
            </button>
          </ExportOption>
          <ExportOption title={strings.compose} hint={strings.composeHint}>
            <SaveButton onPress={saveCompose}>YAML</SaveButton>
          </ExportOption>
        </ul>
      </ReportErrorContext>
    </Modal>
  );
}

function ExportOption({
  title,
  hint,
  children,
}: {
  readonly title: string;
  readonly hint: string;
  readonly children: ReactNode;
}) {
  return (
    <li className="way">
      <div>
        <b>{title}</b>
        <small>{hint}</small>
      </div>
      <div className="way-buttons">{children}</div>
    </li>
  );
}

/** A button that saves a file and reports any error. */
function SaveButton({
  onPress,
  disabled = false,
  children,
}: {
  readonly onPress: () => Promise<void>;
  readonly disabled?: boolean;
  readonly children: string;
}) {
  const strings = useStrings().sharing;
  const onError = useContext(ReportErrorContext);
  const press = (): void => {
    onError(null);
    onPress().catch(onError);
  };
  return (
    <button type="button" className="btn" disabled={disabled} aria-label={strings.saveAsKind(children)} onClick={press}>
      <Icon name="save" size={13} />
      {children}
    </button>
  );
}

/** Exports the trace by replaying the run. Closing the dialog cancels it. */
function TraceExport({ name }: { readonly name: string }) {
  const { playground } = usePage();
  const strings = useStrings().sharing;
  const [reached, setReached] = useState<string | null>(null);
  const writing = useRef<TraceExportJob | null>(null);
  useEffect(() => () => writing.current?.stop(), []);
  const save = async (): Promise<void> => {
    const run = await requestCurrentRun(playground);
    const end = clockText(run.momentUs, 'seconds');
    writing.current = writeTrace(run, (atUs) => setReached(strings.traceReached(clockText(atUs, 'seconds'), end)));
    try {
      saveFile(`${name}-trace.jsonl`, await writing.current.whole);
    } finally {
      setReached(null);
    }
  };
  return (
    <ExportOption title={strings.trace} hint={reached ?? strings.traceHint}>
      <SaveButton onPress={save} disabled={reached !== null}>
        JSON Lines
      </SaveButton>
    </ExportOption>
  );
}

function ImageExport({ name }: { readonly name: string }) {
  const { playground } = usePage();
  const strings = useStrings();
  const shown = usePlayground((state) => state.preferences.theme);
  const [theme, setTheme] = useState(shown);
  const draw = (): ExportedImage => {
    const picture = exportStageImage({
      theme,
      caption: captionOf(playground.store.getState()),
    });
    if (picture === null) throw new Error(strings.sharing.noStage);
    return picture;
  };
  return (
    <ExportOption title={strings.sharing.picture} hint={strings.sharing.pictureHint}>
      <div className="seg" role="radiogroup" aria-label={strings.sharing.pictureTheme}>
        {(['dark', 'light'] as const).map((one) => (
          <button key={one} type="button" role="radio" aria-checked={one === theme} onClick={() => setTheme(one)}>
            {strings.sharing.themes[one]}
          </button>
        ))}
      </div>
      <SaveButton
        onPress={async () =>
          saveFile(`${name}.svg`, await Promise.resolve(new Blob([draw().svg], { type: 'image/svg+xml' })))
        }
      >
        SVG
      </SaveButton>
      <SaveButton onPress={async () => saveFile(`${name}.png`, await pngOf(draw()))}>PNG</SaveButton>
    </ExportOption>
  );
}
