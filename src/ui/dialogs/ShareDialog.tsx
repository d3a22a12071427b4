import { useEffect, useMemo, useState } from 'react';
import { contentsOf } from '../../scenario/links/describe-link.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { requestCurrentRun } from '../../app/sharing/current-run.ts';
import { validateLinkTime, type SharedUiState, type SharedRun } from '../../scenario/links/shared-run.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { copyText } from '../interactions/copy-text.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { Modal } from '../components/Modal.tsx';
import { ExportError } from './ExportError.tsx';

type Form = 'link' | 'embed';

/** Shows the link to the displayed time and its content, and copies it as a URL or as embed HTML. */
export function ShareDialog() {
  const { playground } = usePage();
  const strings = useStrings().sharing;
  const { run, error } = useSharedRun();
  const [form, setForm] = useState<Form>('link');
  const [copyState, setCopyState] = useState<'nothing' | 'copied' | 'notCopied'>('nothing');
  const encoded = useMemo(() => (run === null ? null : encodeLink(run)), [run]);
  const text =
    encoded === null || !encoded.ok ? '' : form === 'link' ? pageAddress() + encoded.link : embedding(encoded.link);
  const isTooLate = run !== null && validateLinkTime(run.momentUs) !== null;
  const problem = isTooLate ? strings.tooLate : encoded?.ok === false ? encoded.reason : error;
  const copy = async (): Promise<void> => setCopyState((await copyText(text)) ? 'copied' : 'notCopied');
  return (
    <Modal
      title={strings.title}
      submit={copyState === 'copied' ? strings.copied : form === 'link' ? strings.copyLink : strings.copyEmbed}
      disabled={text === ''}
      onSubmit={() => void copy()}
    >
      {problem !== null ? (
        <ExportError problem={problem} />
      ) : (
        <>
          <div className="seg" role="radiogroup" aria-label={strings.what}>
            {(['link', 'embed'] as const).map((name) => (
              <button
                key={name}
                type="button"
                role="radio"
                aria-checked={name === form}
                onClick={() => {
                  setForm(name);
                  setCopyState('nothing');
                }}
              >
                {strings[name]}
              </button>
            ))}
          </div>
          <textarea
            className="shared-text mono"
            aria-label={strings[form]}
            rows={5}
            readOnly
            value={text === '' ? strings.preparing : text}
            onFocus={(event) => event.currentTarget.select()}
          />
        </>
      )}
      {copyState === 'notCopied' ? <p role="status">{strings.notCopied}</p> : null}
      {run === null ? null : <LinkSummary run={run} length={encoded?.ok === true ? encoded.link : null} />}
      <button type="button" className="btn" onClick={() => setUiState(playground.store, { dialog: 'save' })}>
        <Icon name="save" size={14} />
        {strings.saveInstead}
      </button>
    </Modal>
  );
}

/** Returns the run up to the time when the dialog opened, or an error. Both are null while loading. */
function useSharedRun(): { readonly run: SharedRun | null; readonly error: unknown } {
  const { playground } = usePage();
  const [run, setRun] = useState<SharedRun | null>(null);
  const [error, setError] = useState<unknown>(null);
  useEffect(() => {
    let isOpen = true;
    requestCurrentRun(playground).then((now) => (isOpen ? setRun(now) : undefined), setError);
    return () => {
      isOpen = false;
    };
  }, [playground]);
  return { run, error };
}

function embedding(link: string): string {
  return `<iframe src="${pageAddress()}?embed=minimal${link.replaceAll('&', '&amp;')}" width="600" height="400" title="Highwater" style="border:0"></iframe>`;
}

/** Lists what the link contains. */
function LinkSummary({ run, length }: { readonly run: SharedRun; readonly length: string | null }) {
  const strings = useStrings();
  const { sharing } = strings;
  const language = usePlayground((state) => state.preferences.language);
  const contents = contentsOf(run);
  const rows: readonly (readonly [string, string | null])[] = [
    [sharing.scenario, sharing.scenarioSeed(run.scenario.title[language], run.seed)],
    [sharing.commands, commandsText(run, strings)],
    [sharing.moment, clockText(run.momentUs, 'millis')],
    [
      sharing.branch,
      run.branch === null ? null : sharing.branchFrom(run.branch.name, clockText(run.branch.forkUs, 'millis')),
    ],
    [sharing.looksAt, uiStateText(run.look, strings)],
    [sharing.language, sharing.languageName],
    [
      sharing.engine,
      run.engineVersion === null || run.traceHash === null
        ? null
        : sharing.engineHash(run.engineVersion, run.traceHash),
    ],
    [
      sharing.size,
      length === null
        ? null
        : length.includes('/~')
          ? sharing.compressed(length.length)
          : sharing.readable(length.length),
    ],
  ];
  return (
    <section className="carried">
      <h3>{sharing.carries}</h3>
      <dl className="pairs">
        {rows.map(([name, value]) =>
          value === null ? null : (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
        )}
      </dl>
      {contents.isBuiltIn ? null : <small>{sharing.ownScenario}</small>}
    </section>
  );
}

function commandsText(run: SharedRun, { sharing }: Dictionary): string {
  const { given, toCome, last } = contentsOf(run);
  const done =
    last === null ? sharing.commandsNone : sharing.commandsLast(given, last.text, clockText(last.atUs, 'tenths'));
  return toCome === 0 ? done : done + sharing.commandsToCome(toCome);
}

function uiStateText(look: SharedUiState, { sharing, panel, files, narrator }: Dictionary): string {
  const { selected } = look;
  const parts = [
    look.partition ?? null,
    selected === undefined
      ? null
      : selected.kind === 'machine'
        ? selected.host
        : selected.kind === 'link'
          ? `${selected.a} – ${selected.b}`
          : `#${selected.id}`,
    look.file === undefined ? null : `${files.open} ${look.file.host}`,
    look.panel === undefined ? null : panel.tabs[look.panel],
    look.why === undefined ? null : narrator.why,
  ].filter((part) => part !== null);
  return parts.length === 0 ? sharing.looksAtStage : parts.join(', ');
}
