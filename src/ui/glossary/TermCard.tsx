import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { showPanel } from '../../app/store/panels.ts';
import { changeLook } from '../../app/store/playground-store.ts';
import type { Language } from '../../projection/narration/sentence.ts';
import type { PanelTab } from '../../scenario/links/view-state.ts';
import { usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { glossaryEn } from '../i18n/glossary-en.ts';
import { glossaryKo } from '../i18n/glossary-ko.ts';
import { clamp } from '../layout/geometry.ts';
import { TERM_FACTS } from './term-facts.ts';
import type { Explanation, Explanations, TermId } from '../i18n/terms.ts';
import { zoomOf } from '../interactions/pointer-within.ts';

interface TermCardProps {
  readonly id: string;
  readonly term: TermId;
  /** What it stands beside. */
  readonly word: HTMLElement | SVGElement;
  readonly onStay: () => void;
  readonly onLeave: () => void;
  readonly onClose: () => void;
}

const EDGE = 8;

/** Two sentences on a term, Kafka's own name for it, and the way to where it can be seen. It stands over the page, within the dialog that the word is in. */
export function TermCard({ id, term, word, onStay, onLeave, onClose }: TermCardProps) {
  const box = useRef<HTMLDivElement>(null);
  const [place, setPlace] = useState<{ left: number; top: number } | null>(null);
  const explanation = useExplanation(term);
  useLayoutEffect(() => {
    if (box.current === null) return;
    const { width, height } = box.current.getBoundingClientRect();
    const line = word.getClientRects()[0] ?? word.getBoundingClientRect();
    const below = line.bottom + 6;
    const top = below + height + EDGE <= window.innerHeight ? below : Math.max(EDGE, line.top - height - 6);
    const zoom = zoomOf(box.current);
    setPlace({
      left: clamp(line.left - 12, EDGE, Math.max(EDGE, window.innerWidth - width - EDGE)) / zoom,
      top: top / zoom,
    });
  }, [word, explanation]);
  useEffect(() => {
    const done = new AbortController();
    const isOutside = (event: Event): boolean =>
      !(event.target instanceof Node) || (box.current?.contains(event.target) !== true && !word.contains(event.target));
    window.addEventListener('pointerdown', (event) => (isOutside(event) ? onClose() : undefined), {
      signal: done.signal,
      capture: true,
    });
    // Whoever sees it by hover closes it by Escape, too; the key is nobody else's then.
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      if (box.current?.contains(document.activeElement) === true) word.focus();
      onClose();
    };
    window.addEventListener('keydown', onKeyDown, { signal: done.signal, capture: true });
    return () => done.abort();
  }, [word, onClose]);
  return createPortal(
    <div
      ref={box}
      id={id}
      className="term-card"
      role="group"
      aria-label={explanation.name}
      style={place ?? { left: 0, top: 0, visibility: 'hidden' }}
      onPointerEnter={onStay}
      onPointerLeave={(event) => (event.pointerType === 'touch' ? undefined : onLeave())}
      onClick={(event) => event.stopPropagation()}
      onBlur={(event) => (box.current?.contains(event.relatedTarget) === true ? undefined : onLeave())}
    >
      <b>{explanation.name}</b>
      <Meaning term={term} text={explanation.text} onLeave={onClose} />
    </div>,
    word.closest('dialog') ?? document.body,
  );
}

export function useExplanation(term: TermId): Explanation {
  return usePlayground((state) => explanationsIn(state.preferences.language)[term]);
}

export function explanationsIn(language: Language): Explanations {
  return language === 'ko' ? glossaryKo : glossaryEn;
}

/** What stands under the name of a term; `onLeave` is called before the page shows something else. */
export function Meaning({
  term,
  text,
  onLeave,
}: {
  readonly term: TermId;
  readonly text: string;
  readonly onLeave: () => void;
}) {
  const { playground } = usePage();
  const words = useWords();
  const { kafka, tab } = TERM_FACTS[term];
  const show = (opened: PanelTab): void => {
    onLeave();
    changeLook(playground.store, { dialog: null });
    showPanel(playground.store, opened);
  };
  return (
    <>
      <p>{text}</p>
      <p className="term-kafka">
        {words.glossary.inKafka} <code>{kafka}</code>
      </p>
      {tab === null ? null : (
        <button type="button" className="link" onClick={() => show(tab)}>
          {words.glossary.openPanel(words.panel.tabs[tab])}
        </button>
      )}
    </>
  );
}
