import { useEffect, useMemo, useState } from 'react';
import { encodeLink } from '../../scenario/links/link.ts';
import { requestCurrentRun, withIntro, fromBeginning } from '../../app/sharing/current-run.ts';
import { validateLinkTime, type SharedRun, type RunIntro } from '../../scenario/links/shared-run.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { copyText } from '../interactions/copy-text.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { Modal } from '../components/Modal.tsx';
import { ExportError } from './ExportError.tsx';
import { ChoiceField, IntroFields } from './FormFields.tsx';
import { embedCode } from '../interactions/embed-code.ts';
import { LocalLinkWarning } from '../components/LocalLinkWarning.tsx';

type Form = 'link' | 'embed';

const NO_INTRO: RunIntro = { title: '', note: '' };

/** Creates a link to the run, from the displayed time or from the beginning, and copies it as a URL or as embed HTML. */
export function ShareDialog() {
  const { playground } = usePage();
  const strings = useStrings().sharing;
  const defaultTitle = usePlayground(({ view, preferences }) => view.run.title[preferences.language]);
  const theme = usePlayground(({ preferences }) => preferences.theme);
  const embedding = (link: string): string => embedCode(link, 'small', { pace: 'auto', theme });
  const { run, error } = useSharedRun();
  const [start, setStart] = useState<'beginning' | 'moment'>('moment');
  const [form, setForm] = useState<Form>('link');
  const [typedIntro, setTypedIntro] = useState<RunIntro | null>(null);
  const [lastCopy, setLastCopy] = useState<{ readonly text: string; readonly succeeded: boolean } | null>(null);
  const intro = typedIntro ?? run?.intro ?? NO_INTRO;
  const shared = useMemo(
    () => (run === null ? null : withIntro(start === 'moment' ? run : fromBeginning(run), intro)),
    [run, start, intro],
  );
  const encoded = useMemo(() => (shared === null ? null : encodeLink(shared)), [shared]);
  const text =
    encoded === null || !encoded.ok ? '' : form === 'link' ? pageAddress() + encoded.link : embedding(encoded.link);
  const isTooLate = shared !== null && validateLinkTime(shared.momentUs) !== null;
  const problem = isTooLate ? strings.tooLate : encoded?.ok === false ? encoded.reason : error;
  const isCopied = lastCopy?.text === text ? lastCopy.succeeded : null;
  const copy = async (): Promise<void> => setLastCopy({ text, succeeded: await copyText(text) });
  return (
    <Modal
      help="learn/runs"
      title={strings.title}
      submit={isCopied === true ? strings.copied : form === 'link' ? strings.copyLink : strings.copyEmbed}
      disabled={text === ''}
      onSubmit={() => void copy()}
    >
      <ChoiceField
        label={strings.start}
        value={start}
        options={['beginning', 'moment'] as const}
        textOf={(one) => strings.starts[one]}
        onChange={setStart}
      />
      <p className="note">
        {start === 'beginning' ? strings.beginningHint : strings.momentHint(clockText(run?.momentUs ?? 0, 'seconds'))}
      </p>
      <IntroFields intro={intro} defaultTitle={defaultTitle} onChange={setTypedIntro} />
      {problem !== null ? (
        <ExportError problem={problem} />
      ) : (
        <>
          <ChoiceField
            label={strings.what}
            value={form}
            options={['link', 'embed'] as const}
            textOf={(one) => strings[one]}
            onChange={setForm}
          />
          <textarea
            className="shared-text mono"
            aria-label={strings[form]}
            rows={3}
            readOnly
            value={text === '' ? strings.preparing : text}
            onFocus={(event) => event.currentTarget.select()}
          />
          <LocalLinkWarning />
        </>
      )}
      {isCopied === false ? <p role="status">{strings.notCopied}</p> : null}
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
