import { createContext, useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import { composeFile } from '../../kafka-tools/export/compose-file.ts';
import { scenarioOfRun, scenarioText } from '../../scenario/links/exported-scenario.ts';
import { realClusterOf } from '../../kafka-tools/export/real-cluster.ts';
import { runNow } from '../../app/sharing/run-now.ts';
import { usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { pngOf, captionOf, stagePicture, type Picture } from '../picture/stage-picture.ts';
import { Modal } from '../components/Modal.tsx';
import { NotMade } from './NotMade.tsx';
import { writeTrace, type TraceWriting } from './write-trace.ts';

/** Lets a button report an error to the dialog. Null clears it. */
const TellProblem = createContext<(problem: unknown) => void>(() => undefined);

/** Exports the run as a scenario, a trace, an image or a Compose file. */
export function SaveDialog() {
  const { playground } = usePage();
  const words = useWords().sharing;
  const scenario = usePlayground((state) => state.view.run.scenario);
  const name = scenario === '' ? 'highwater' : scenario;
  const [problem, setProblem] = useState<unknown>(null);
  const saveScenario = async (): Promise<void> => {
    const saved = scenarioOfRun(await runNow(playground));
    saveFile(`${saved.name}.json`, new Blob([scenarioText(saved)], { type: 'application/json' }));
  };
  const saveCompose = async (): Promise<void> => {
    const cluster = realClusterOf(await runNow(playground), playground.store.getState().view);
    saveFile('docker-compose.yml', new Blob([composeFile(cluster)], { type: 'application/yaml' }));
  };
  return (
    <Modal title={words.saveAs}>
      {problem === null ? null : <NotMade problem={problem} />}
      <TellProblem value={setProblem}>
        <ul className="ways">
          <Way title={words.scenarioFile} hint={words.scenarioFileHint}>
            <SaveButton onPress={saveScenario}>JSON</SaveButton>
          </Way>
          <TraceWay name={name} />
          <PictureWay name={name} />
          <Way title={words.compose} hint={words.composeHint}>
            <SaveButton onPress={saveCompose}>YAML</SaveButton>
          </Way>
        </ul>
      </TellProblem>
    </Modal>
  );
}

function Way({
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
  const words = useWords().sharing;
  const tellProblem = useContext(TellProblem);
  const press = (): void => {
    tellProblem(null);
    onPress().catch(tellProblem);
  };
  return (
    <button type="button" className="btn" disabled={disabled} aria-label={words.saveAsKind(children)} onClick={press}>
      <Icon name="save" size={13} />
      {children}
    </button>
  );
}

/** Exports the trace by replaying the run. Closing the dialog cancels it. */
function TraceWay({ name }: { readonly name: string }) {
  const { playground } = usePage();
  const words = useWords().sharing;
  const [reached, setReached] = useState<string | null>(null);
  const writing = useRef<TraceWriting | null>(null);
  useEffect(() => () => writing.current?.stop(), []);
  const save = async (): Promise<void> => {
    const run = await runNow(playground);
    const end = clockText(run.momentUs, 'seconds');
    writing.current = writeTrace(run, (atUs) => setReached(words.traceReached(clockText(atUs, 'seconds'), end)));
    try {
      saveFile(`${name}-trace.jsonl`, await writing.current.whole);
    } finally {
      setReached(null);
    }
  };
  return (
    <Way title={words.trace} hint={reached ?? words.traceHint}>
      <SaveButton onPress={save} disabled={reached !== null}>
        JSON Lines
      </SaveButton>
    </Way>
  );
}

function PictureWay({ name }: { readonly name: string }) {
  const { playground, packets } = usePage();
  const words = useWords();
  const shown = usePlayground((state) => state.preferences.theme);
  const [theme, setTheme] = useState(shown);
  const draw = (): Picture => {
    const picture = stagePicture({ theme, caption: captionOf(playground.store.getState()), packets });
    if (picture === null) throw new Error(words.sharing.noStage);
    return picture;
  };
  return (
    <Way title={words.sharing.picture} hint={words.sharing.pictureHint}>
      <div className="seg" role="radiogroup" aria-label={words.sharing.pictureTheme}>
        {(['dark', 'light'] as const).map((one) => (
          <button key={one} type="button" role="radio" aria-checked={one === theme} onClick={() => setTheme(one)}>
            {words.sharing.themes[one]}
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
    </Way>
  );
}
