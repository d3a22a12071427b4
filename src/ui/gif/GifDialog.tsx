import { useEffect, useRef, useState } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { clockStartUs } from '../../app/store/selectors.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { ExportError } from '../dialogs/ExportError.tsx';
import { ChoiceField } from '../dialogs/FormFields.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { exportGif, type ExportedGif } from './export-gif.tsx';
import { requestGifSource, type GifSource } from './gif-source.ts';
import { MAX_MOTION_MINUTES } from './record-frames.ts';
import { parseClockUs } from './story.ts';
import '../theme/gif.css';

const DEFAULT_RANGE_US = 10_000_000;
const PREVIEW = { width: 640, height: 360 };
type Pace = NonNullable<PlaygroundState['chosenSpeed']> | 'auto';

/** Exports the story, or a range of the timeline, as an animated GIF. Closing the dialog cancels the export. */
export function GifDialog() {
  const { playground } = usePage();
  const { gif, sharing } = usePanelStrings();
  const [loaded, setLoaded] = useState<{ readonly source: GifSource | null; readonly error?: unknown } | null>(null);
  useEffect(() => {
    requestGifSource(playground).then(
      (source) => setLoaded({ source }),
      (error: unknown) => setLoaded({ source: null, error }),
    );
  }, [playground]);
  if (loaded === null) return null;
  if (loaded.source !== null) return <GifForm source={loaded.source} />;
  return (
    <Modal help="learn/runs" title={gif.title}>
      <ExportError problem={loaded.error ?? sharing.noStage} />
    </Modal>
  );
}

function GifForm({ source }: { readonly source: GifSource }) {
  const { store } = usePage().playground;
  const { gif, sharing, dialog } = usePanelStrings();
  const [page] = useState(store.getState);
  const { story, endUs, run } = source;
  const zeroUs = clockStartUs(page);
  const clock = (atUs: number): string => clockText(Math.max(0, atUs - zeroUs), 'tenths');
  const [part, setPart] = useState<'story' | 'range'>(story === null ? 'range' : 'story');
  const [typed, setTyped] = useState({
    from: clock(Math.min(run.momentUs, endUs - DEFAULT_RANGE_US)),
    until: clock(Math.min(run.momentUs + DEFAULT_RANGE_US, endUs)),
  });
  const paces: readonly Pace[] = source.view === 'stage' ? ['auto', 1, 2, 5] : [1, 2, 5];
  const pagePace = page.chosenSpeed ?? paces[0] ?? 1;
  const [pace, setPace] = useState<Pace>(pagePace);
  const [theme, setTheme] = useState(page.preferences.theme);
  const [job, setJob] = useState<AbortController | null>(null);
  const [reachedUs, setReachedUs] = useState(0);
  const [{ saved, error }, setOutcome] = useState<{ readonly saved?: ExportedGif; readonly error?: unknown }>({});
  const preview = useRef<HTMLCanvasElement>(null);
  useEffect(() => () => job?.abort(), [job]);

  const { fromUs, untilUs } =
    part === 'story' && story !== null
      ? story
      : { fromUs: zeroUs + parseClockUs(typed.from), untilUs: zeroUs + parseClockUs(typed.until) };
  const shown = part === 'story' ? { from: clock(fromUs), until: clock(untilUs) } : typed;
  const isValid = fromUs < untilUs && untilUs <= endUs;
  const onProgress = (atUs: number, frame: HTMLCanvasElement): void => {
    setReachedUs(atUs);
    preview.current?.getContext('2d')?.drawImage(frame, 0, 0, PREVIEW.width, PREVIEW.height);
  };
  const save = async (): Promise<void> => {
    preview.current?.getContext('2d')?.clearRect(0, 0, PREVIEW.width, PREVIEW.height);
    const controller = new AbortController();
    setJob(controller);
    setOutcome({});
    setReachedUs(fromUs);
    try {
      const look = { uiState: page.uiState, preferences: { ...page.preferences, theme } };
      const exported = await exportGif(
        { ...source, ...look, fromUs, untilUs, chosenSpeed: pace === 'auto' ? null : pace },
        { signal: controller.signal, onProgress },
      );
      saveFile(fileNameOf(source.title, 'gif'), exported.file);
      setOutcome({ saved: exported });
    } catch (cause) {
      if (!controller.signal.aborted) setOutcome({ error: cause });
    } finally {
      setJob(null);
    }
  };
  const cancel = (
    <button type="button" className="btn" onClick={() => job?.abort()}>
      {dialog.cancel}
    </button>
  );
  return (
    <Modal
      help="learn/runs"
      title={gif.title}
      submit={sharing.saveAsKind('GIF')}
      dismiss={dialog.close}
      alternative={job === null ? undefined : cancel}
      disabled={!isValid || job !== null}
      onSubmit={() => void save()}
    >
      <div className="gif-form" hidden={job !== null}>
        <p className="note">
          {gif.hint} {gif.limit(MAX_MOTION_MINUTES)}
        </p>
        {story === null ? null : (
          <div className="gif-part">
            <ChoiceField
              label={gif.part}
              value={part}
              options={['story', 'range'] as const}
              textOf={(one) => gif[one]}
              onChange={setPart}
            />
          </div>
        )}
        {(['from', 'until'] as const).map((end) => (
          <Field key={end} label={gif[end]}>
            <input
              value={shown[end]}
              aria-invalid={!isValid}
              autoComplete="off"
              onChange={(event) => {
                setTyped({ ...shown, [end]: event.currentTarget.value });
                setPart('range');
              }}
            />
          </Field>
        ))}
        <ChoiceField
          label={gif.pace}
          value={pace}
          options={paces.includes(pagePace) ? paces : [...paces, pagePace]}
          textOf={(one) => (one === 'auto' ? gif.auto : `${one}×`)}
          onChange={setPace}
        />
        <ChoiceField
          label={sharing.pictureTheme}
          value={theme}
          options={['dark', 'light'] as const}
          textOf={(one) => sharing.themes[one]}
          onChange={setTheme}
        />
      </div>
      <div className="gif-progress" hidden={job === null}>
        <canvas ref={preview} {...PREVIEW} aria-hidden="true" />
        <progress aria-label={gif.title} value={job === null ? 0 : (reachedUs - fromUs) / (untilUs - fromUs)} />
        <p className="note">{gif.drawing(clock(reachedUs), clock(untilUs))}</p>
      </div>
      {isValid ? null : <ExportError problem={gif.invalidRange(clock(0), clock(endUs))} />}
      {error === undefined ? null : <ExportError problem={error} />}
      {saved === undefined ? null : <Saved saved={saved} clock={clock} />}
    </Modal>
  );
}

function Saved({ saved, clock }: { readonly saved: ExportedGif; readonly clock: (atUs: number) => string }) {
  const { gif } = usePanelStrings();
  return (
    <>
      <p role="status">{gif.saved(Math.round(saved.durationMs / 1000), (saved.file.size / 1e6).toFixed(2))}</p>
      {saved.cutAtUs === null ? null : <ExportError problem={gif.cut(clock(saved.cutAtUs))} />}
    </>
  );
}
